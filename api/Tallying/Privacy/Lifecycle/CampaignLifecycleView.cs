namespace Actors.Api.Tallying.Privacy;

/// <summary>Whether a campaign is archived or erased, and when retention will anonymise it.</summary>
/// <param name="Stage">
/// <c>open</c>, <c>anonymising</c>, <c>anonymised</c>, <c>deleting</c> or <c>deleted</c>. An erasure is reported as
/// finished once its copies in webhook deliveries and in the database files are gone too.
/// </param>
/// <param name="AnonymiseAt">When retention will anonymise the campaign, or null if that is not imminent.</param>
/// <param name="PostponedUntil">The time before which retention anonymises nothing, or null.</param>
public sealed record CampaignLifecycleView(
    CampaignStage Stage,
    bool IsArchived,
    DateTimeOffset? AnonymiseAt,
    DateTimeOffset? PostponedUntil
);
