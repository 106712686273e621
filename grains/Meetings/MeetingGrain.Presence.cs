namespace Actors.Meetings;

/// <summary>Who is in it, in memory; what lasts of it is written beside the callers.</summary>
internal sealed partial class MeetingGrain
{
    /// <summary>What is older was not told by a server's grain that lives: it is asked.</summary>
    private static readonly TimeSpan Stale = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan LookPatience = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan BetweenWrites = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan BetweenTouches = TimeSpan.FromDays(1);

    private MeetingPresence? _presence;
    private DateTimeOffset? _lastSeen;
    private IGrainTimer? _writing;

    private DateTimeOffset? LastTimeRunning => _lastSeen ?? _meeting?.LastTimeRunning;

    public async Task<MeetingPresence?> GetPresenceAsync()
    {
        if (_meeting is null)
        {
            return null;
        }

        await LookAsync();
        return _presence ?? MeetingPresence.Nobody(time.GetUtcNow());
    }

    public async Task SeenAsync(string server, MeetingPresence presence)
    {
        if (_meeting is { } meeting && meeting.Server == server)
        {
            Take(presence);
            await _watchers.NotifyAsync(new PresencePush(presence));
            await events.NoteAsync(Id, server, meeting.Content, presence);
        }
    }

    public async Task<Guid> WatchAsync(IPushObserver observer, Guid known)
    {
        if (await GetPresenceAsync() is { } presence)
        {
            _watchers.Add(observer);
            if (known != _watchers.Activation)
            {
                await observer.OnPushAsync(new PresencePush(presence));
            }
        }

        return _watchers.Activation;
    }

    public Task UnwatchAsync(IPushObserver observer)
    {
        _watchers.Remove(observer);
        return Task.CompletedTask;
    }

    /// <summary>Asks the server's grain, which answers from its memory, where nothing was told of late.</summary>
    private async Task LookAsync()
    {
        if (
            _meeting is not { Server.Length: > 0 } meeting
            || (_presence is { } known && time.GetUtcNow() - known.At < Stale)
        )
        {
            return;
        }

        try
        {
            var seen = await GrainFactory.GetBbbServerGrain(meeting.Server).LookAsync(Id).WaitAsync(LookPatience, time);
            if (seen is not null && (_presence is null || seen.At > _presence.At))
            {
                Take(seen);
            }
        }
        catch (Exception failure) when (failure is TimeoutException or OrleansException)
        {
            // what was known stays known
        }
    }

    private void Take(MeetingPresence presence)
    {
        var wasRunning = _presence?.Running ?? false;
        _presence = presence;
        if (presence.Running)
        {
            _lastSeen = presence.At;
        }
        else if (wasRunning)
        {
            // who comes now finds no conference, or another one
            _conference = null;
        }

        if (
            _lastSeen is { } seen
            && _writing is null
            && (
                _meeting!.LastTimeRunning is not { } written
                || presence.Running != wasRunning
                || seen - written > BetweenWrites
            )
        )
        {
            _writing = this.RegisterGrainTimer(WriteLastSeenAsync, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        }
    }

    private async Task WriteLastSeenAsync(CancellationToken cancellationToken)
    {
        _writing?.Dispose();
        _writing = null;
        if (_meeting is { } meeting && _lastSeen is { } seen && seen != meeting.LastTimeRunning)
        {
            await StoreAsync(state.State with { Meeting = meeting with { LastTimeRunning = seen } });
        }
    }
}
