namespace Actors.Meetings;

/// <inheritdoc cref="IWaitingRoomGrain"/>
internal sealed class WaitingRoomGrain(TimeProvider time) : Grain, IWaitingRoomGrain
{
    public const int MaxGuestsPerMeeting = 20;
    private const int MaxGuests = 1_000;

    /// <summary>Browsers run the timers of a background tab only once a minute.</summary>
    private static readonly TimeSpan s_leaseDuration = TimeSpan.FromSeconds(90);

    private readonly List<Lease> _leases = [];

    public Task ReportAsync(WaitingGuest guest)
    {
        RemoveExpired();
        var expires = time.GetUtcNow() + s_leaseDuration;
        var index = _leases.FindIndex(lease => lease.IsFor(guest.Meeting, guest.Visit));
        if (index >= 0)
        {
            _leases[index] = _leases[index] with { Expires = expires };
        }
        else if (HasRoom(guest.Meeting))
        {
            _leases.Add(new(guest, expires));
        }

        return Task.CompletedTask;
    }

    public Task LeaveAsync(Guid meeting, Guid visit)
    {
        _leases.RemoveAll(lease => lease.IsFor(meeting, visit));
        return Task.CompletedTask;
    }

    public Task UpdatePresenceAsync(Guid meeting, MeetingPresence presence)
    {
        if (presence.Moderators > 0)
        {
            _leases.RemoveAll(lease => lease.Guest.Meeting == meeting);
            return Task.CompletedTask;
        }

        return presence.Participants > 0
            ? ReportAsync(new(meeting, Guid.Empty, Name: null, presence.At))
            : LeaveAsync(meeting, Guid.Empty);
    }

    public Task<ImmutableArray<WaitingGuest>> ListAsync()
    {
        RemoveExpired();
        return Task.FromResult(_leases.Select(lease => lease.Guest).ToImmutableArray());
    }

    private bool HasRoom(Guid meeting) =>
        _leases.Count < MaxGuests && _leases.Count(lease => lease.Guest.Meeting == meeting) < MaxGuestsPerMeeting;

    private void RemoveExpired()
    {
        var now = time.GetUtcNow();
        _leases.RemoveAll(lease => lease.Expires <= now);
    }

    private sealed record Lease(WaitingGuest Guest, DateTimeOffset Expires)
    {
        public bool IsFor(Guid meeting, Guid visit) => Guest.Meeting == meeting && Guest.Visit == visit;
    }
}
