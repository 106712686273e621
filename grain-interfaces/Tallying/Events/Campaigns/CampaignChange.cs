namespace Actors.Tallying;

/// <summary>A request to create or update a campaign. A property that is null keeps its current value.</summary>
/// <param name="Capacity">The maximum number of attendees inside, or 0 to remove the limit.</param>
/// <param name="Doors">Changes to the settings that all of the campaign's readers share.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-change")]
public sealed record CampaignChange(string Name, int? Capacity = null, DoorSettings? Doors = null);
