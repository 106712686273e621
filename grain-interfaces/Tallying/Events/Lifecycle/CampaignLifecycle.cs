namespace Actors.Tallying;

/// <summary>Whether a campaign is archived or erased, and when retention will anonymise it.</summary>
/// <param name="AnonymiseAt">The time that staff are being warned of, or null if there is no warning.</param>
/// <param name="PostponedUntil">The time before which retention anonymises and deletes nothing, or null.</param>
/// <param name="ArchivedAt">When the campaign was archived, or null if it is not.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-lifecycle")]
public sealed record CampaignLifecycle(
    CampaignStage Stage = CampaignStage.Open,
    bool IsArchived = false,
    DateTimeOffset? AnonymiseAt = null,
    DateTimeOffset? PostponedUntil = null,
    DateTimeOffset? ArchivedAt = null
);
