namespace Actors.Api.Printing;

/// <summary>
/// One connection of a terminal to this API process. It receives jobs and commands from the terminal grain,
/// deduplicates them and sends them to the terminal in order.
/// </summary>
internal abstract class TerminalSession(string terminal, ITerminalGrain grain, TerminalAbilities abilities)
    : ITerminalObserver
{
    /// <summary>The number of recent jobs and commands remembered for deduplication.</summary>
    private const int MaxRecentItems = 1_000;

    // The states of the send loop. WakeRequested means that a message was queued after the loop's last check.
    private const int Idle = 0;
    private const int Sending = 1;
    private const int WakeRequested = 2;

    private readonly Lock _lock = new();
    private readonly List<TerminalQueueItem> _unsentItems = [];
    private readonly Queue<Guid> _unsentCancellations = new();
    private ImmutableArray<TerminalQueueItem> _recentItems = [];
    private QrToken? _unsentQrToken;
    private DateTimeOffset _latestQrTokenShownUntil;
    private int _sendLoopState;
    private volatile bool _ignoresPushes;

    public string TerminalId => terminal;

    public ITerminalGrain Grain => grain;

    public Guid Id { get; } = Guid.NewGuid();

    /// <summary>The observer reference through which the grain calls this object.</summary>
    public ITerminalObserver? ObserverReference { get; set; }

    /// <summary>The capabilities that the terminal has announced.</summary>
    public TerminalAbilities Abilities { get; private set; } = abilities;

    /// <summary>The exception that stopped the send loop, or null.</summary>
    public Exception? SendException { get; private set; }

    /// <summary>
    /// The time since the terminal last sent data. Always zero for SignalR, which has its own timeout.
    /// </summary>
    public virtual TimeSpan IdleTime => TimeSpan.Zero;

    public abstract CancellationToken ConnectionClosed { get; }

    /// <summary>Closes the connection. The terminal reconnects automatically.</summary>
    public abstract void AbortConnection();

    /// <summary>Pings the terminal without waiting for a response.</summary>
    public virtual Task PingAsync() => Task.CompletedTask;

    /// <summary>Records the capabilities that the terminal announced in its first message (the hello).</summary>
    /// <returns>
    /// The IDs of the jobs that were already sent in the print-api format, before the hello arrived. The caller must
    /// tell the grain that these jobs will never be acknowledged.
    /// </returns>
    public ImmutableArray<Guid> ApplyHello(TerminalAbilities abilities)
    {
        lock (_lock)
        {
            var sent = Abilities.Acknowledges
                ? []
                : _recentItems.Where(item => item.Command is null).Except(_unsentItems);
            Abilities = abilities;
            return [.. sent.Select(item => item.Id)];
        }
    }

    /// <summary>Drops all further pushes, because the connection has ended.</summary>
    public void IgnorePushes() => _ignoresPushes = true;

    public Task OnPushAsync(Push push)
    {
        if (_ignoresPushes)
        {
            return Task.CompletedTask;
        }

        switch (push)
        {
            case PingRequestPush:
                _ = PingAndNotifyGrainAsync();
                break;
            case ConnectionReplacedPush:
                AbortConnection();
                break;
            default:
                Enqueue(push);
                StartSendLoop();
                break;
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Sends the terminal a QR token, a job or command, and a cancellation. Each is skipped if it is null.
    /// </summary>
    /// <param name="token">A new QR token to display.</param>
    /// <param name="withId">
    /// Whether to send the ID of the job or command, so that the terminal can acknowledge it.
    /// </param>
    /// <param name="cancelled">The ID of a job that was already sent and must no longer be printed.</param>
    protected abstract Task SendAsync(QrToken? token, TerminalQueueItem? item, bool withId, Guid? cancelled);

    /// <summary>Pings the terminal and waits for a response.</summary>
    protected abstract Task PingAndWaitAsync();

    private void Enqueue(Push push)
    {
        lock (_lock)
        {
            var token = (push as QrTokenPush)?.Token ?? (push as PendingItemsPush)?.Token;
            // Messages from the grain can arrive out of order, so ignore a QR token older than the current one.
            if (token is not null && token.ShownUntil >= _latestQrTokenShownUntil)
            {
                _unsentQrToken = token;
                _latestQrTokenShownUntil = token.ShownUntil;
            }

            switch (push)
            {
                case PendingItemsPush { Items: var items }:
                    // The grain resends jobs and commands until the terminal confirms receipt, so skip duplicates.
                    var added = items.ExceptBy(_recentItems.Select(known => known.Id), item => item.Id).ToList();
                    _unsentItems.AddRange(added);
                    _recentItems = [.. _recentItems.Concat(added).TakeLast(MaxRecentItems)];
                    break;
                case JobCancelledPush { Item: var job }:
                    var wasUnsent = _unsentItems.RemoveAll(item => item.Id == job) > 0;
                    if (!wasUnsent)
                    {
                        _unsentCancellations.Enqueue(job);
                    }

                    break;
            }
        }
    }

    /// <summary>Starts the send loop unless it is already running.</summary>
    /// <remarks>
    /// The loop runs only while there are messages to send. Terminals are idle for days, and a waiting loop would cost
    /// 1 KB per terminal.
    /// </remarks>
    private void StartSendLoop()
    {
        if (Interlocked.Exchange(ref _sendLoopState, WakeRequested) is Idle)
        {
            ThreadPool.UnsafeQueueUserWorkItem(
                static session => _ = session.RunSendLoopAsync(),
                this,
                preferLocal: false
            );
        }
    }

    /// <summary>Sends the pending messages in order, until none is left.</summary>
    private async Task RunSendLoopAsync()
    {
        try
        {
            do
            {
                Interlocked.Exchange(ref _sendLoopState, Sending);
                while (DequeueNext() is var (token, item, withId, cancelled))
                {
                    await SendAsync(token, item, withId, cancelled);
                }
            } while (Interlocked.CompareExchange(ref _sendLoopState, Idle, Sending) is not Sending);
        }
        catch (Exception exception)
        {
            // TerminalConnections.UnregisterAsync logs the exception. The send loop does not restart after a failure.
            SendException = exception;
            AbortConnection();
        }
    }

    private (QrToken? Token, TerminalQueueItem? Item, bool WithId, Guid? Cancelled)? DequeueNext()
    {
        lock (_lock)
        {
            // A WebSocket message must include the current QR token, so send nothing until the grain has supplied one.
            if (
                _latestQrTokenShownUntil == default
                || (_unsentQrToken is null && _unsentItems.Count == 0 && _unsentCancellations.Count == 0)
            )
            {
                return null;
            }

            var token = _unsentQrToken;
            _unsentQrToken = null;
            var item = _unsentItems.FirstOrDefault();
            if (item is not null)
            {
                _unsentItems.RemoveAt(0);
            }

            return (token, item, Abilities.Acknowledges, _unsentCancellations.TryDequeue(out var job) ? job : null);
        }
    }

    private async Task PingAndNotifyGrainAsync()
    {
        try
        {
            await PingAndWaitAsync();
            await grain.MarkPingAnsweredAsync(Id);
        }
        catch (Exception exception) when (exception is HubException || TerminalConnections.IsDisconnect(exception))
        {
            // The terminal did not answer the ping. The grain will let the terminal's newer connection replace this
            // one.
        }
    }
}
