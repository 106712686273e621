namespace Actors.Meetings;

/// <summary>
/// Tracks in memory whether a meeting's conference is running and how many people are in it, and pushes changes to the
/// open lobby pages.
/// </summary>
/// <remarks>
/// Interleaved grain calls use this class. It therefore saves <see cref="LastTimeRunning"/> and the attendance on a
/// timer, which does not interleave and for which callers do not wait.
/// </remarks>
internal sealed class ConferenceTracker(
    AttendanceRecorder attendanceRecorder,
    SavedMeeting saved,
    MeetingEndedWebhooks events,
    IGrainFactory grains,
    TimeProvider time,
    ILogger<MeetingGrain> logger
)
{
    /// <summary>How old the cached participant counts can be before they are reloaded.</summary>
    private static readonly TimeSpan s_presenceMaxAge = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan s_presenceRefreshTimeout = TimeSpan.FromSeconds(1);

    private readonly Watchers _watchers = new(time, logger);
    private DateTimeOffset? _lastSeenRunning;
    private IGrainTimer? _presenceWriteTimer;

    /// <summary>The conference that BigBlueButton last confirmed, or null if the next join must ask again.</summary>
    public Conference? Confirmed { get; set; }

    /// <summary>The latest participant counts, or null if this activation has not received any.</summary>
    public MeetingPresence? Presence { get; private set; }

    public bool IsRunning => Presence is { Running: true };

    public DateTimeOffset? LastTimeRunning => _lastSeenRunning ?? saved.Meeting?.LastTimeRunning;

    public async Task<MeetingPresence?> GetPresenceAsync()
    {
        if (saved.Meeting is null)
        {
            return null;
        }

        await RefreshPresenceAsync();
        return Presence ?? MeetingPresence.Empty(time.GetUtcNow());
    }

    public async Task UpdatePresenceAsync(string server, MeetingPresence presence)
    {
        if (saved.Meeting is { } meeting && meeting.Server == server)
        {
            ApplyPresence(presence);
            await _watchers.NotifyAsync(new PresencePush(presence));
            await events.RecordStatusAsync(saved.Id, server, meeting.Content, presence);
            await grains.GetWaitingRoomGrain().UpdatePresenceAsync(saved.Id, presence);
        }
    }

    public async Task<bool> HandleEndedCallbackAsync(string token)
    {
        if (saved.Meeting is not { } meeting || !await saved.Keys.IsEndedTokenAsync(token))
        {
            return false;
        }

        // BigBlueButton does not sign the callback, so do not trust it. Poll to find out whether the conference has
        // really ended.
        Confirmed = null;
        await grains.GetBbbServerGrain(meeting.Server).PollUnlessRecentAsync();
        return true;
    }

    public async Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId)
    {
        if (await GetPresenceAsync() is { } presence)
        {
            _watchers.Add(subscription);
            if (knownActivationId != _watchers.ActivationId)
            {
                await subscription.SendAsync(new PresencePush(presence));
            }
        }

        return _watchers.ActivationId;
    }

    public Task UnwatchAsync(PageSubscription subscription)
    {
        _watchers.Remove(subscription);
        return Task.CompletedTask;
    }

    /// <summary>Makes the open lobby pages show a change to the meeting.</summary>
    public async Task NotifyWatchersAsync() =>
        await _watchers.NotifyAsync(new PresencePush(Presence ?? MeetingPresence.Empty(time.GetUtcNow())));

    /// <summary>
    /// Reloads the participant counts from <see cref="IBbbServerGrain"/> if they are missing or stale.
    /// </summary>
    public async Task RefreshPresenceAsync()
    {
        var isFresh = Presence is { } cached && (time.GetUtcNow() - cached.At).Duration() < s_presenceMaxAge;
        if (isFresh || saved.Meeting is not { Server.Length: > 0 } meeting)
        {
            return;
        }

        try
        {
            var seen = await grains
                .GetBbbServerGrain(meeting.Server)
                .GetPresenceAsync(saved.Id)
                .WaitAsync(s_presenceRefreshTimeout, time);
            if (seen is not null && (Presence is null || seen.At > Presence.At))
            {
                ApplyPresence(seen);
            }
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            // The server's grain did not respond. Keep the participant counts that are already cached.
        }
    }

    /// <summary>Returns whether the conference is known not to be running. Polls if nothing is known yet.</summary>
    public async Task<bool> IsKnownToBeEmptyAsync(StoredMeeting meeting)
    {
        await RefreshPresenceAsync();
        if (Presence is null)
        {
            await grains.GetBbbServerGrain(meeting.Server).ForcePollAsync();
            await RefreshPresenceAsync();
        }

        return Presence is { Running: false };
    }

    public void Reset()
    {
        Confirmed = null;
        Presence = null;
        _lastSeenRunning = null;
    }

    private void ApplyPresence(MeetingPresence presence)
    {
        var wasRunning = IsRunning;
        Presence = presence;
        if (presence.Running)
        {
            _lastSeenRunning = presence.At;
        }
        else if (wasRunning)
        {
            // The conference has ended, so the next join must create a new one.
            Confirmed = null;
        }

        var isWriteDue = presence.Running || wasRunning || saved.Attendance.Any(entry => entry.IsPresent);
        if (isWriteDue && _presenceWriteTimer is null)
        {
            _presenceWriteTimer = saved.Grain.RegisterGrainTimer(
                SavePresenceAsync,
                TimeSpan.Zero,
                Timeout.InfiniteTimeSpan
            );
        }
    }

    private async Task SavePresenceAsync(CancellationToken cancellationToken)
    {
        _presenceWriteTimer?.Dispose();
        _presenceWriteTimer = null;
        if (saved.Meeting is not { } meeting || Presence is not { } presence)
        {
            return;
        }

        var attendance = await attendanceRecorder.ObserveAsync(meeting, presence);
        if (LastTimeRunning != meeting.LastTimeRunning || !attendance.SequenceEqual(saved.Attendance))
        {
            var seen = meeting with { LastTimeRunning = LastTimeRunning };
            await saved.StoreAsync(saved.State with { Meeting = seen, Attendance = [.. attendance] });
        }
    }
}
