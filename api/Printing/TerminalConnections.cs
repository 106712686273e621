using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Net.WebSockets;

namespace Actors.Api.Printing;

/// <summary>
/// The connected terminals of this process. Grains hold them weakly, so they are held here and renewed: from time to
/// time, and when silos come or go, which moves grains.
/// </summary>
internal sealed partial class TerminalConnections(
    IGrainFactory grains,
    Renewals renewals,
    IOptions<PrintingOptions> options,
    IMeterFactory meters,
    TimeProvider time,
    ILogger<TerminalConnections> log
) : BackgroundService
{
    /// <summary>A terminal that prints reads nothing for a while; one that is gone does so for good.</summary>
    private static readonly TimeSpan LongestSilence = TimeSpan.FromMinutes(3);

    /// <summary>After so long a silence a terminal is asked whether it is there.</summary>
    private static readonly TimeSpan BeforeAsking = TimeSpan.FromSeconds(20);

    private readonly ConcurrentDictionary<Guid, TerminalLine> _lines = new();

    /// <summary>Whether a connection ended as connections do: by the other end, by us, or by an outage.</summary>
    public static bool IsEnd(Exception end) =>
        end is WebSocketException or OperationCanceledException or ObjectDisposedException || Outages.Include(end);

    /// <summary>Takes a line into use; false when the terminal has another one that lives.</summary>
    public async Task<bool> OpenAsync(TerminalLine line)
    {
        line.Reference = grains.CreateObjectReference<IPushObserver>(line);
        for (var isRepeated = false; ; isRepeated = true)
        {
            var known = line.Abilities;
            var outcome = await line.Grain.ConnectAsync(
                new ConnectTerminal(line.Id, isRepeated, known),
                line.Reference
            );
            if (outcome.Status is ConnectStatus.Asked)
            {
                await Task.Delay(options.Value.ProbeTime, time, line.Ended);
                continue;
            }

            if (outcome.Token is null)
            {
                LogRefused(line.Terminal);
                return false;
            }

            _lines[line.Id] = line;
            await line.OnPushAsync(new TokenPush(outcome.Token));
            if (line.Abilities != known)
            {
                // it said so meanwhile, perhaps before the grain knew its connection
                await line.Grain.HelloAsync(line.Id, line.Abilities);
            }

            LogConnected(line.Terminal);
            return true;
        }
    }

    /// <summary>Forgets a line, whether it was taken into use or not.</summary>
    public async Task CloseAsync(TerminalLine line)
    {
        _lines.TryRemove(line.Id, out _);
        if (line.Failure is { } failure && !IsEnd(failure))
        {
            LogNotSent(failure, line.Terminal);
        }

        try
        {
            await line.Grain.DisconnectAsync(line.Id);
        }
        catch (Exception outage) when (Outages.Include(outage))
        {
            // the grain forgets it by itself
            LogNotReached(outage, line.Terminal);
        }

        grains.DeleteObjectReference<IPushObserver>(line.Reference!);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        foreach (var line in _lines.Values)
        {
            line.End();
        }

        await base.StopAsync(cancellationToken);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        meters
            .Create(PrintingInstruments.MeterName)
            .CreateObservableGauge(
                "actors.printing.terminals",
                () => _lines.Count,
                description: "Terminals that are connected to this process."
            );
        return renewals.RunAsync(() => _lines.Values, RenewAsync, stoppingToken);
    }

    private async Task RenewAsync(TerminalLine line)
    {
        try
        {
            var isGone = line.Silence > LongestSilence;
            if (!isGone && line.Silence > BeforeAsking)
            {
                await line.PingAsync();
            }

            if (isGone || !await line.Grain.RenewAsync(new RenewTerminal(line.Id, line.Abilities), line.Reference!))
            {
                line.End();
            }
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // the next renewal tries again
            LogNotReached(failure, line.Terminal);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Terminal {Terminal} is connected already, so a second connection was refused: give each machine its own token."
    )]
    private partial void LogRefused(string terminal);

    [LoggerMessage(Level = LogLevel.Information, Message = "Terminal {Terminal} is connected.")]
    private partial void LogConnected(string terminal);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Terminal {Terminal} could not be sent what waits for it; it connects again."
    )]
    private partial void LogNotSent(Exception failure, string terminal);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Terminal {Terminal} could not be reached for its connection.")]
    private partial void LogNotReached(Exception failure, string terminal);
}

/// <summary>A terminal's connection to this process as its grain sees it. What the terminal is to be sent waits here, each thing once.</summary>
internal abstract class TerminalLine(string terminal, ITerminalGrain grain, TerminalAbilities abilities) : IPushObserver
{
    /// <summary>So many things at most are remembered to have come.</summary>
    private const int MaxKnown = 1_000;

    private const int Idle = 0;
    private const int Sending = 1;
    private const int Woken = 2;

    private readonly Lock _lock = new();
    private readonly List<TerminalItem> _waiting = [];
    private readonly Queue<Guid> _cancelled = new();
    private ImmutableArray<TerminalItem> _known = [];
    private QrToken? _token;
    private DateTimeOffset _shownUntil;
    private int _sending;

    public string Terminal => terminal;

    public ITerminalGrain Grain => grain;

    public Guid Id { get; } = Guid.NewGuid();

    /// <summary>The reference by which the grain calls this object.</summary>
    public IPushObserver? Reference { get; set; }

    /// <summary>What the terminal's program said that it can do.</summary>
    public TerminalAbilities Abilities { get; private set; } = abilities;

    /// <summary>Why nothing could be sent any more; null while all is well.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>How long nothing came from the terminal; zero where the library watches that.</summary>
    public virtual TimeSpan Silence => TimeSpan.Zero;

    public abstract CancellationToken Ended { get; }

    /// <summary>The connection is to end; the terminal comes again by itself.</summary>
    public abstract void End();

    /// <summary>Asks the terminal for a sign of life, without waiting for it.</summary>
    public virtual Task PingAsync() => Task.CompletedTask;

    /// <summary>The terminal says what it can do.</summary>
    /// <returns>The jobs that it was sent before without an id. Commands are reported as sent by whoever sends them.</returns>
    public ImmutableArray<Guid> Greet(TerminalAbilities abilities)
    {
        lock (_lock)
        {
            var sent = Abilities.Acknowledges ? [] : _known.Where(item => item.Command is null).Except(_waiting);
            Abilities = abilities;
            return [.. sent.Select(item => item.Id)];
        }
    }

    public Task OnPushAsync(Push push)
    {
        switch (push)
        {
            case ChallengePush:
                _ = AnswerAsync();
                break;
            case ReplacedPush:
                End();
                break;
            default:
                Keep(push);
                Wake();
                break;
        }

        return Task.CompletedTask;
    }

    /// <summary>Sends what there is of these.</summary>
    /// <param name="token">A new code to show.</param>
    /// <param name="withId">Whether the terminal acknowledges that by its id.</param>
    /// <param name="cancelled">A job that it was sent, and that is not to be printed any more.</param>
    protected abstract Task SendAsync(QrToken? token, TerminalItem? item, bool withId, Guid? cancelled);

    /// <summary>Asks the terminal for a sign of life and waits for it.</summary>
    protected abstract Task AskAsync();

    private void Keep(Push push)
    {
        lock (_lock)
        {
            // pushes may overtake each other
            if (
                ((push as TokenPush)?.Token ?? (push as ItemsPush)?.Token) is { } token
                && token.ShownUntil >= _shownUntil
            )
            {
                (_token, _shownUntil) = (token, token.ShownUntil);
            }

            switch (push)
            {
                case ItemsPush { Items: var items }:
                    // what came before comes again until the terminal has taken it
                    var added = items.ExceptBy(_known.Select(known => known.Id), item => item.Id).ToList();
                    _waiting.AddRange(added);
                    _known = [.. _known.Concat(added).TakeLast(MaxKnown)];
                    break;
                case CancelledPush { Item: var job } when _waiting.RemoveAll(item => item.Id == job) == 0:
                    _cancelled.Enqueue(job);
                    break;
            }
        }
    }

    /// <summary>Something waits. Nobody waits for it: a terminal is idle for days, and a sender at rest would cost each of them a kilobyte.</summary>
    private void Wake()
    {
        if (Interlocked.Exchange(ref _sending, Woken) is Idle)
        {
            ThreadPool.UnsafeQueueUserWorkItem(static line => _ = line.SendAllAsync(), this, preferLocal: false);
        }
    }

    /// <summary>Sends what waits, each in its turn.</summary>
    private async Task SendAllAsync()
    {
        try
        {
            do
            {
                Interlocked.Exchange(ref _sending, Sending);
                while (Next() is var (token, item, withId, cancelled))
                {
                    await SendAsync(token, item, withId, cancelled);
                }
            } while (Interlocked.CompareExchange(ref _sending, Idle, Sending) is not Sending);
        }
        catch (Exception failure)
        {
            // logged when the connection is closed; it sends nothing more
            Failure = failure;
            End();
        }
    }

    private (QrToken? Token, TerminalItem? Item, bool WithId, Guid? Cancelled)? Next()
    {
        lock (_lock)
        {
            // what is to be done cannot be sent without a code to show
            if (_shownUntil == default || (_token is null && _waiting.Count == 0 && _cancelled.Count == 0))
            {
                return null;
            }

            var (token, item) = (_token, _waiting.FirstOrDefault());
            _token = null;
            _waiting.RemoveRange(0, item is null ? 0 : 1);
            return (token, item, Abilities.Acknowledges, _cancelled.TryDequeue(out var job) ? job : null);
        }
    }

    private async Task AnswerAsync()
    {
        try
        {
            await AskAsync();
            await grain.MarkSeenAsync(Id);
        }
        catch (Exception failure) when (failure is HubException || TerminalConnections.IsEnd(failure))
        {
            // it did not answer, and the other connection has its place
        }
    }
}
