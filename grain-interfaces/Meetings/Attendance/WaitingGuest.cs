namespace Actors.Meetings;

/// <summary>A guest who is waiting for a host.</summary>
/// <param name="Visit">Identifies one open lobby page. It is empty for the guests inside the conference.</param>
/// <param name="Name">The name on the guest's link, or null if it is unknown.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.waiting-guest")]
public sealed record WaitingGuest(Guid Meeting, Guid Visit, string? Name, DateTimeOffset Since);
