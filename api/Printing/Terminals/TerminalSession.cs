namespace Actors.Api.Printing;

/// <summary>
/// One connection of a terminal to this API process. It observes the terminal's grain, deduplicates the pushed items
/// and sends them in order.
/// </summary>
internal abstract class TerminalSession(string terminal, ITerminalGrain grain, TerminalAbilities abilities)
    : IPushObserver
{
    /// <summary>The number of recent items remembered for deduplication.</summary>
    private const int MaxRecentItems = 1_000;

    // The states of the send loop. Woken means that new work has arrived since the loop last checked.
    private const int Idle = 0;
    private const int Sending = 1;
    private const int Woken = 2;

    private readonly Lock _lock = new();
    private readonly List<TerminalItem> _waiting = [];
    private readonly Queue<Guid> _cancelled = new();
    private ImmutableArray<TerminalItem> _recentItems = [];
    private QrToken? _token;
    private DateTimeOffset _shownUntil;
    private int _sending;

    public string Terminal => terminal;

    public ITerminalGrain Grain => grain;

    public Guid Id { get; } = Guid.NewGuid();

    /// <summary>The observer reference through which the grain calls this object.</summary>
    public IPushObserver? Reference { get; set; }

    /// <summary>The capabilities that the terminal has announced.</summary>
    public TerminalAbilities Abilities { get; private set; } = abilities;

    /// <summary>The exception that stopped the send loop, or null.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>
    /// The time since the terminal last sent data. Always zero for SignalR, which has its own timeout.
    /// </summary>
    public virtual TimeSpan Silence => TimeSpan.Zero;

    public abstract CancellationToken Ended { get; }

    /// <summary>Closes the connection. The terminal reconnects automatically.</summary>
    public abstract void End();

    /// <summary>Pings the terminal without waiting for a response.</summary>
    public virtual Task PingAsync() => Task.CompletedTask;

    /// <summary>Records the capabilities from the terminal's hello message.</summary>
    /// <returns>
    /// The jobs already sent without an id. Commands are excluded, because the send loop reports them.
    /// </returns>
    public ImmutableArray<Guid> ApplyHello(TerminalAbilities abilities)
    {
        lock (_lock)
        {
            var sent = Abilities.Acknowledges ? [] : _recentItems.Where(item => item.Command is null).Except(_waiting);
            Abilities = abilities;
            return [.. sent.Select(item => item.Id)];
        }
    }

    public Task OnPushAsync(Push push)
    {
        switch (push)
        {
            case ChallengePush:
                _ = RespondToChallengeAsync();
                break;
            case ReplacedPush:
                End();
                break;
            default:
                Enqueue(push);
                Wake();
                break;
        }

        return Task.CompletedTask;
    }

    /// <summary>Sends each argument that is not null to the terminal.</summary>
    /// <param name="token">A new QR token to show.</param>
    /// <param name="withId">Whether to include the item's id, so that the terminal can acknowledge it.</param>
    /// <param name="cancelled">The id of an already sent job that must no longer be printed.</param>
    protected abstract Task SendAsync(QrToken? token, TerminalItem? item, bool withId, Guid? cancelled);

    /// <summary>Pings the terminal and waits for a response.</summary>
    protected abstract Task ProbeAsync();

    private void Enqueue(Push push)
    {
        lock (_lock)
        {
            var token = (push as TokenPush)?.Token ?? (push as ItemsPush)?.Token;
            // Pushes can arrive out of order, so ignore a token that is older than the current one.
            if (token is not null && token.ShownUntil >= _shownUntil)
            {
                _token = token;
                _shownUntil = token.ShownUntil;
            }

            switch (push)
            {
                case ItemsPush { Items: var items }:
                    // The grain pushes an item repeatedly until the terminal has taken it, so deduplicate.
                    var added = items.ExceptBy(_recentItems.Select(known => known.Id), item => item.Id).ToList();
                    _waiting.AddRange(added);
                    _recentItems = [.. _recentItems.Concat(added).TakeLast(MaxRecentItems)];
                    break;
                case CancelledPush { Item: var job }:
                    var wasUnsent = _waiting.RemoveAll(item => item.Id == job) > 0;
                    if (!wasUnsent)
                    {
                        _cancelled.Enqueue(job);
                    }

                    break;
            }
        }
    }

    /// <summary>Starts the send loop unless it is already running.</summary>
    /// <remarks>The loop runs on demand: terminals idle for days, and a waiting loop would cost 1 KB each.</remarks>
    private void Wake()
    {
        if (Interlocked.Exchange(ref _sending, Woken) is Idle)
        {
            ThreadPool.UnsafeQueueUserWorkItem(static session => _ = session.SendAllAsync(), this, preferLocal: false);
        }
    }

    /// <summary>Sends the pending messages in order, until none is left.</summary>
    private async Task SendAllAsync()
    {
        try
        {
            do
            {
                Interlocked.Exchange(ref _sending, Sending);
                while (DequeueNext() is var (token, item, withId, cancelled))
                {
                    await SendAsync(token, item, withId, cancelled);
                }
            } while (Interlocked.CompareExchange(ref _sending, Idle, Sending) is not Sending);
        }
        catch (Exception exception)
        {
            // The exception is logged when the connection closes. The loop never restarts.
            Failure = exception;
            End();
        }
    }

    private (QrToken? Token, TerminalItem? Item, bool WithId, Guid? Cancelled)? DequeueNext()
    {
        lock (_lock)
        {
            // Every message includes a QR token, so nothing is sent until the first token has arrived.
            if (_shownUntil == default || (_token is null && _waiting.Count == 0 && _cancelled.Count == 0))
            {
                return null;
            }

            var token = _token;
            _token = null;
            var item = _waiting.FirstOrDefault();
            if (item is not null)
            {
                _waiting.RemoveAt(0);
            }

            return (token, item, Abilities.Acknowledges, _cancelled.TryDequeue(out var job) ? job : null);
        }
    }

    private async Task RespondToChallengeAsync()
    {
        try
        {
            await ProbeAsync();
            await grain.MarkSeenAsync(Id);
        }
        catch (Exception exception) when (exception is HubException || TerminalConnections.IsDisconnect(exception))
        {
            // The terminal did not respond, so the grain replaces this connection with the new one.
        }
    }
}
