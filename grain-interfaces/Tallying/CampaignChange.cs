namespace Actors.Tallying;

/// <summary>A campaign's name and the settings to change. Null settings keep their current values.</summary>
/// <param name="Capacity">The maximum number of attendees inside, or 0 to remove the limit.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-change")]
public sealed record CampaignChange(string Name, int? Capacity = null, DoorSettings? Doors = null);
