namespace Actors.Meetings;

/// <summary>
/// The guests who are waiting for a host, in all meetings. Nothing is stored: guests are reported repeatedly, so the
/// list refills itself after a restart.
/// </summary>
[Alias("actors.meetings.waiting-room")]
public interface IWaitingRoomGrain : IGrainWithStringKey
{
    /// <summary>Lists a guest for the next 90 seconds. A repeated report keeps the time of arrival.</summary>
    [Alias("report"), Idempotent]
    Task ReportAsync(WaitingGuest guest);

    /// <summary>Removes one guest.</summary>
    [Alias("leave"), Idempotent]
    Task LeaveAsync(Guid meeting, Guid visit);

    /// <summary>Lists a conference that has guests but no host, or removes all its guests if it has a host.</summary>
    [Alias("presence"), Idempotent]
    Task UpdatePresenceAsync(Guid meeting, MeetingPresence presence);

    /// <summary>Returns the waiting guests, longest wait first.</summary>
    [Alias("list"), Idempotent]
    Task<ImmutableArray<WaitingGuest>> ListAsync();
}
