namespace Actors.Tallying.Events;

/// <summary>An item in the list of campaigns.</summary>
/// <param name="Capacity">The maximum number of attendees inside, or null for no limit.</param>
/// <param name="Stage">Whether the campaign is open, anonymised, or being anonymised or deleted.</param>
/// <param name="AnonymiseAt">When retention will anonymise the campaign, or null if that is not imminent.</param>
public sealed record CampaignLine(
    string Slug,
    string Name,
    int? Capacity,
    DateTimeOffset CreatedAt,
    CampaignStage Stage = CampaignStage.Open,
    bool IsArchived = false,
    DateTimeOffset? AnonymiseAt = null
);
