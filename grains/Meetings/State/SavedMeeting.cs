namespace Actors.Meetings;

/// <summary>The state of one <see cref="MeetingGrain"/> activation. Every write goes through this class.</summary>
/// <remarks>
/// <see cref="Meeting"/>, <see cref="Links"/> and <see cref="Attendance"/> change only after a write has succeeded.
/// Interleaved calls read them, so they never see unsaved changes.
/// </remarks>
internal sealed class SavedMeeting(MeetingSecrets secrets)
{
    private IPersistentState<MeetingState> _state = null!;

    /// <summary>The grain, on which reminders and timers are registered.</summary>
    public Grain Grain { get; private set; } = null!;

    public Guid Id => Guid.Parse(Grain.GetId());

    public MeetingKeys Keys => new(Id, secrets);

    /// <summary>The meeting, or null if it does not exist.</summary>
    public StoredMeeting? Meeting { get; private set; }

    public ImmutableArray<StoredLink> Links { get; private set; } = [];

    public ImmutableArray<AttendanceEntry> Attendance { get; private set; } = [];

    /// <summary>The basis of the next write. It can be unsaved, so interleaved calls must not read it.</summary>
    public MeetingState State => _state.State;

    public bool RecordExists => _state.RecordExists;

    public bool IsInvitationOnly { get; private set; }

    /// <summary>Whether a personal link was ever created, except by staff joining from the console.</summary>
    public bool HasInvitees { get; private set; }

    /// <summary>Takes over the loaded state. The grain calls this on activation, before any other member.</summary>
    public void Attach(Grain grain, IPersistentState<MeetingState> state)
    {
        Grain = grain;
        _state = state;
        Publish(state.State);
    }

    public async Task StoreAsync(MeetingState next)
    {
        await Grain.StoreAsync(_state, next);
        Publish(next);
    }

    public Task StoreLinkAsync(StoredLink link) => StoreAsync(State with { Links = GetLinksWithReplacement(link) });

    public List<StoredLink> GetLinksWithReplacement(StoredLink link) =>
        [.. State.Links.Select(known => known.Number == link.Number ? link : known)];

    public async Task ClearAsync()
    {
        await Grain.WriteOrDeactivateAsync(_state.ClearStateAsync);
        Publish(new MeetingState());
    }

    private void Publish(MeetingState stored)
    {
        IsInvitationOnly = stored.IsInvitationOnly;
        HasInvitees = stored.LastLink > stored.Links.Count(link => link.IsOwnHostLink());
        Meeting = stored.Meeting;
        Links = [.. stored.Links];
        Attendance = [.. stored.Attendance ?? []];
    }
}
