namespace Actors.Meetings;

// Tracks in memory whether the conference is running and how many people are in it. LastTimeRunning and the attendance
// are saved to storage. That write runs on a timer, so that callers do not wait for it.
internal sealed partial class MeetingGrain
{
    /// <summary>How old the cached participant counts can be before they are reloaded.</summary>
    private static readonly TimeSpan s_presenceMaxAge = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan s_presenceRefreshTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_lastUsedUpdateInterval = TimeSpan.FromDays(1);

    private MeetingPresence? _presence;
    private DateTimeOffset? _lastSeenRunning;
    private IGrainTimer? _presenceWriteTimer;

    private DateTimeOffset? LastTimeRunning => _lastSeenRunning ?? _meeting?.LastTimeRunning;

    public async Task<MeetingPresence?> GetPresenceAsync()
    {
        if (_meeting is null)
        {
            return null;
        }

        await RefreshPresenceAsync();
        return _presence ?? MeetingPresence.Empty(time.GetUtcNow());
    }

    public async Task UpdatePresenceAsync(string server, MeetingPresence presence)
    {
        if (_meeting is { } meeting && meeting.Server == server)
        {
            ApplyPresence(presence);
            await _watchers.NotifyAsync(new PresencePush(presence));
            await events.RecordStatusAsync(Id, server, meeting.Content, presence);
        }
    }

    public async Task<Guid> WatchAsync(IPushObserver observer, Guid knownActivationId)
    {
        if (await GetPresenceAsync() is { } presence)
        {
            _watchers.Add(observer);
            if (knownActivationId != _watchers.ActivationId)
            {
                await observer.OnPushAsync(new PresencePush(presence));
            }
        }

        return _watchers.ActivationId;
    }

    public Task UnwatchAsync(IPushObserver observer)
    {
        _watchers.Remove(observer);
        return Task.CompletedTask;
    }

    /// <summary>Makes the open lobby pages show a change to the meeting.</summary>
    private async Task NotifyWatchersAsync() =>
        await _watchers.NotifyAsync(new PresencePush(_presence ?? MeetingPresence.Empty(time.GetUtcNow())));

    /// <summary>
    /// Reloads the participant counts from <see cref="IBbbServerGrain"/> if they are missing or stale.
    /// </summary>
    private async Task RefreshPresenceAsync()
    {
        var isFresh = _presence is { } cached && time.GetUtcNow() - cached.At < s_presenceMaxAge;
        if (isFresh || _meeting is not { Server.Length: > 0 } meeting)
        {
            return;
        }

        try
        {
            var seen = await GrainFactory
                .GetBbbServerGrain(meeting.Server)
                .GetPresenceAsync(Id)
                .WaitAsync(s_presenceRefreshTimeout, time);
            if (seen is not null && (_presence is null || seen.At > _presence.At))
            {
                ApplyPresence(seen);
            }
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            // The server's grain did not respond. Keep the participant counts that are already cached.
        }
    }

    private void ApplyPresence(MeetingPresence presence)
    {
        var wasRunning = _presence?.Running ?? false;
        _presence = presence;
        if (presence.Running)
        {
            _lastSeenRunning = presence.At;
        }
        else if (wasRunning)
        {
            // The conference has ended, so the next join must create a new one.
            _conference = null;
        }

        var isWriteDue = presence.Running || wasRunning || _attendance.Any(entry => entry.IsPresent);
        if (isWriteDue && _presenceWriteTimer is null)
        {
            _presenceWriteTimer = this.RegisterGrainTimer(SavePresenceAsync, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        }
    }

    private async Task SavePresenceAsync(CancellationToken cancellationToken)
    {
        _presenceWriteTimer?.Dispose();
        _presenceWriteTimer = null;
        if (_meeting is not { } meeting || _presence is not { } presence)
        {
            return;
        }

        var attendance = await ObserveAttendanceAsync(meeting, presence);
        if (LastTimeRunning != meeting.LastTimeRunning || !attendance.SequenceEqual(_attendance))
        {
            var seen = meeting with { LastTimeRunning = LastTimeRunning };
            await StoreAsync(state.State with { Meeting = seen, Attendance = [.. attendance] });
        }
    }
}
