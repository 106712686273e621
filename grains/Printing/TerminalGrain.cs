namespace Actors.Printing;

/// <inheritdoc cref="ITerminalGrain"/>
internal sealed partial class TerminalGrain(
    [PersistentState("terminal")] IPersistentState<TerminalState> state, PrintFacts facts,
    IOptions<PrintingOptions> options, TimeProvider time, ILogger<TerminalGrain> log) : Grain, ITerminalGrain
{
    private readonly PrintingOptions _options = options.Value;

    /// <summary>What is known to be stored: interleaved readers never see a write that is under way.</summary>
    private TerminalState _state = TerminalState.None;

    private string Id => this.GetId();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _state = state.RecordExists ? state.State.Whole() : TerminalState.None;
        return Task.CompletedTask;
    }

    public Task<QueueStatus> PrintAsync(QueuePrint command) => QueueAsync(new TerminalItem(command.Id, command.Files, Command: null), command.Token);

    public Task<QueueStatus> CommandAsync(Guid id, TerminalCommand command) => QueueAsync(new TerminalItem(id, Files: [], command), token: null);

    public Task<PrintJobInfo?> GetJobAsync(Guid job) =>
        Task.FromResult(_state.Find(job)?.Describe() ?? _state.Ended.FirstOrDefault(ended => ended.Id == job));

    public async Task<CancelStatus> CancelAsync(Guid job)
    {
        if (_state.Find(job) is not { } found)
        {
            return _state.Ended.FirstOrDefault(ended => ended.Id == job) switch
            {
                null => CancelStatus.Unknown,
                { Progress.State: PrintState.Cancelled } => CancelStatus.Cancelled,
                _ => CancelStatus.Taken,
            };
        }

        // print-api's terminal prints what it was sent, and asks nobody
        if (found.IsTaken || found.IsPlain || !found.Fetched.IsEmpty || (IsConnected && !_connection!.Abilities.Acknowledges))
        {
            return CancelStatus.Taken;
        }

        await StoreAsync(_state.End(found with { Progress = found.Progress with { State = PrintState.Cancelled } }));
        await GrainFactory.ReleaseSheetsAsync(found.Item.Files, _options);
        if (IsConnected)
        {
            await _connection!.Observer.OnPushAsync(new CancelledPush(job));
        }

        return CancelStatus.Cancelled;
    }

    public async Task SentAsync(Guid connection, ImmutableArray<Guid> items)
    {
        if (_connection?.Id == connection && _state.Items.Any(item => items.Contains(item.Item.Id)))
        {
            // a terminal that reboots must not be told so again
            await StoreAsync(_state.SendPlain(items));
        }
    }

    public async Task FetchedAsync(string storedName)
    {
        if (_state.FindUnfetched(storedName) is not var (item, file) || (_connection?.Abilities.Acknowledges == true && !item.IsPlain))
        {
            return;
        }

        await CountAsync(file);
        await StoreAsync(_state.Fetch(item, file));
        await GrainFactory.ReleaseSheetsAsync([file], _options);
    }

    public async Task<bool> AcknowledgeAsync(Guid connection, Guid item)
    {
        if (_connection?.Id != connection || _state.Find(item) is not { } found)
        {
            return false;
        }

        if (!found.IsTaken)
        {
            await StoreAsync(_state.Take(found, time.GetUtcNow()));
        }

        return true;
    }

    public async Task ReportAsync(Guid connection, Guid item, PrintProgress progress)
    {
        // also of a job that it had before its connection broke
        if (_connection?.Id != connection || _state.Find(item) is not { IsTaken: true } found || progress.State < PrintState.Printing)
        {
            return;
        }

        var next = found with { Progress = progress };
        if (progress.State is PrintState.Done)
        {
            foreach (var file in found.Item.Files)
            {
                await CountAsync(file);
            }
        }

        if (progress.State is PrintState.Done or PrintState.Failed)
        {
            await StoreAsync(_state.End(next));
            await GrainFactory.ReleaseSheetsAsync(found.Item.Files, _options);
        }
        else if (progress.State != found.Progress.State)
        {
            await StoreAsync(_state.Put(next));
        }
        else
        {
            // how far it is need not outlive this activation
            _state = _state.Put(next);
        }
    }

    public Task<TerminalInfo> GetAsync() => Task.FromResult(new TerminalInfo(
        Id,
        IsConnected,
        IsConnected ? time.GetUtcNow() : _state.SeenAt,
        _state.Items.Count(item => !item.IsTaken),
        [.. _state.Items.Where(item => item.Item.Command is null).Reverse().Select(item => item.Describe()), .. _state.Ended]));

    /// <summary>Queues something to do, for the code that was scanned where it needs one.</summary>
    private async Task<QueueStatus> QueueAsync(TerminalItem item, string? token)
    {
        if (_state.Knows(item.Id))
        {
            return QueueStatus.Queued;
        }

        var now = time.GetUtcNow();
        if (token is not null && !_state.Tokens.Any(shown => shown.Text == token && shown.GoodUntil > now))
        {
            return QueueStatus.UnknownToken;
        }

        if (_state.Items.Length >= _options.MaxWaiting)
        {
            return QueueStatus.Full;
        }

        var next = _state.Add(item, now) with { Tokens = [.. _state.Tokens.Select(shown => shown.Text == token ? shown.Used() : shown)] };
        await StoreAsync(IsConnected ? await ShowNextAsync(next) : next);
        if (item.Command is { } command)
        {
            LogCommand(Id, command);
        }
        else
        {
            LogQueued(Id, item.Files.Length);
        }

        await PushItemsAsync(OnScreen());
        return QueueStatus.Queued;
    }

    private async Task CountAsync(QueuedFile file) =>
        await facts.AddAsync(new PrintFact(file.Print, file.File, file.Owner, Id, time.GetUtcNow(), file.Sheets), CancellationToken.None);

    private async Task StoreAsync(TerminalState next)
    {
        await this.StoreAsync(state, next);
        _state = next;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Terminal {Terminal} has a job of {Files} files.")]
    private partial void LogQueued(string terminal, int files);

    [LoggerMessage(Level = LogLevel.Information, Message = "Terminal {Terminal} is to {Command}.")]
    private partial void LogCommand(string terminal, TerminalCommand command);
}

/// <summary>A terminal, as stored; its methods are steps from one state to the next, without effects.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.terminal-state")]
internal sealed record TerminalState
{
    private const int MaxEnded = 20;

    /// <summary>After this time nobody will say any more how a job ended.</summary>
    private static readonly TimeSpan Forgotten = TimeSpan.FromDays(1);
    private static readonly PrintProgress Waiting = new(PrintState.Queued, Sheet: null, Of: null, Reason: null);

    /// <summary>Of a terminal that was never there.</summary>
    public static TerminalState None { get; } = new() { Tokens = [], Items = [], Ended = [] };

    /// <summary>Codes that are good or were of late; the last one is on the screen.</summary>
    [Id(0)]
    public ImmutableArray<StoredQrToken> Tokens { get; init; }

    /// <summary>What it has not finished, in order.</summary>
    [Id(1)]
    public ImmutableArray<StoredItem> Items { get; init; }

    /// <summary>Jobs that ended, the newest first; a few.</summary>
    [Id(2)]
    public ImmutableArray<PrintJobInfo> Ended { get; init; }

    [Id(3)]
    public DateTimeOffset? SeenAt { get; init; }

    /// <summary>A code that is this terminal's and on no screen yet, so that a job waits for none to be drawn.</summary>
    [Id(4)]
    public StoredQrToken? Spare { get; init; }

    /// <summary>As it was stored: what was empty may have been left out.</summary>
    public TerminalState Whole() => this with
    {
        Tokens = Tokens.IsDefault ? [] : Tokens,
        Items = Items.IsDefault ? [] : Items,
        Ended = Ended.IsDefault ? [] : Ended,
    };

    public bool Knows(Guid id) => Find(id) is not null || Ended.Any(job => job.Id == id);

    public StoredItem? Find(Guid id) => Items.FirstOrDefault(item => item.Item.Id == id);

    /// <summary>The oldest item one of whose contents this is, that still waits to be fetched.</summary>
    public (StoredItem Item, QueuedFile File)? FindUnfetched(string storedName) => Items.Where(item => !item.IsTaken)
        .SelectMany(item => item.Rest.Files, (item, file) => ((StoredItem, QueuedFile)?)(item, file))
        .FirstOrDefault(found => found!.Value.Item2.StoredName == storedName);

    public TerminalState Add(TerminalItem item, DateTimeOffset now) =>
        this with { Items = Items.Add(new StoredItem(item, now, TakenAt: null, Fetched: [], Waiting)) };

    public TerminalState Put(StoredItem item) => this with { Items = [.. Items.Select(present => present.Item.Id == item.Item.Id ? item : present)] };

    /// <summary>A content was fetched; with the last one the item is done.</summary>
    public TerminalState Fetch(StoredItem item, QueuedFile file)
    {
        var next = item with { Fetched = item.Fetched.Add(file.Print), Progress = item.Progress with { State = PrintState.Taken } };
        return next.Rest.Files.IsEmpty ? End(next) : Put(next);
    }

    public TerminalState Take(StoredItem item, DateTimeOffset now) => item.Item.Command is null
        ? Put(item with { TakenAt = now, Progress = item.Progress with { State = PrintState.Taken } })
        : End(item);

    /// <summary>Takes an item out; jobs are remembered for a while.</summary>
    public TerminalState End(StoredItem item) => this with
    {
        Items = Items.RemoveAll(present => present.Item.Id == item.Item.Id),
        Ended = item.Item.Command is null ? [item.Describe(), .. Ended.Take(MaxEnded - 1)] : Ended,
    };

    /// <summary>The terminal was given these without an id, so that it can acknowledge none of them.</summary>
    public TerminalState SendPlain(ImmutableArray<Guid> items) => Items.Where(item => items.Contains(item.Item.Id)).Aggregate(
        this, (next, item) => item.Item.Command is null ? next.Put(item with { IsPlain = true }) : next.End(item));

    /// <summary>The terminal is gone: how the jobs that it has will end is not known any more.</summary>
    public TerminalState Lose(DateTimeOffset now)
    {
        var items = Items.Select(item =>
            item.IsTaken ? item with { Progress = item.Progress with { State = PrintState.Unknown } } : item with { IsPlain = false });
        var lost = this with { Items = [.. items] };
        return lost.Items.Where(item => item.TakenAt + Forgotten < now).Aggregate(lost, static (next, item) => next.End(item));
    }
}

/// <summary>A QR code that a terminal shows or showed, or a claim for which one was exchanged.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-qr-token")]
internal sealed record StoredQrToken(string Text, DateTimeOffset ShownUntil, DateTimeOffset GoodUntil, bool IsClaim = false)
{
    /// <summary>The code when it is good for nothing any more: it is only to be freed.</summary>
    public StoredQrToken Used() => this with { ShownUntil = DateTimeOffset.MinValue, GoodUntil = DateTimeOffset.MinValue };
}

/// <summary>Something that a terminal is to do, as stored.</summary>
/// <param name="TakenAt">When the terminal said that it has it; null before.</param>
/// <param name="Fetched">The prints among its files whose content was fetched.</param>
/// <param name="IsPlain">Whether the terminal was given it without an id, before it said that it acknowledges.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-item")]
internal sealed record StoredItem(
    TerminalItem Item, DateTimeOffset QueuedAt, DateTimeOffset? TakenAt, ImmutableArray<Guid> Fetched, PrintProgress Progress, bool IsPlain = false)
{
    public bool IsTaken => TakenAt is not null;

    /// <summary>What the terminal has still to be given of it.</summary>
    public TerminalItem Rest => Fetched.IsEmpty ? Item : Item with { Files = Item.Files.RemoveAll(file => Fetched.Contains(file.Print)) };

    public PrintJobInfo Describe() => new(Item.Id, Item.Files.Length, Item.Files.Sum(file => file.Sheets), Progress, QueuedAt);
}
