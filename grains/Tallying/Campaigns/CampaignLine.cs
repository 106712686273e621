namespace Actors.Tallying;

/// <summary>An item in the list of campaigns.</summary>
/// <param name="Capacity">The maximum number of attendees inside, or null for no limit.</param>
public sealed record CampaignLine(string Slug, string Name, int? Capacity, DateTimeOffset CreatedAt);
