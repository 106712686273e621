namespace Actors.Meetings;

// Tracks in memory whether the conference is running and how many people are in it. Only LastTimeRunning is saved to
// storage. That write runs on a timer, so that callers do not wait for it.
internal sealed partial class MeetingGrain
{
    /// <summary>How old the cached participant counts can be before they are reloaded.</summary>
    private static readonly TimeSpan s_presenceMaxAge = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan s_presenceRefreshTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_lastSeenWriteInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_lastUsedUpdateInterval = TimeSpan.FromDays(1);

    private MeetingPresence? _presence;
    private DateTimeOffset? _lastSeenRunning;
    private IGrainTimer? _lastSeenRunningWriteTimer;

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

        if (_lastSeenRunning is not { } seen || _lastSeenRunningWriteTimer is not null)
        {
            return;
        }

        var isWriteDue =
            _meeting?.LastTimeRunning is not { } written
            || presence.Running != wasRunning
            || seen - written > s_lastSeenWriteInterval;
        if (isWriteDue)
        {
            _lastSeenRunningWriteTimer = this.RegisterGrainTimer(
                SaveLastSeenRunningAsync,
                TimeSpan.Zero,
                Timeout.InfiniteTimeSpan
            );
        }
    }

    private async Task SaveLastSeenRunningAsync(CancellationToken cancellationToken)
    {
        _lastSeenRunningWriteTimer?.Dispose();
        _lastSeenRunningWriteTimer = null;
        if (_meeting is { } meeting && _lastSeenRunning is { } seen && seen != meeting.LastTimeRunning)
        {
            await StoreAsync(state.State with { Meeting = meeting with { LastTimeRunning = seen } });
        }
    }
}
