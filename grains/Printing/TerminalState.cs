namespace Actors.Printing;

/// <summary>A terminal, as stored; its methods are steps from one state to the next, without effects.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.terminal-state")]
internal sealed record TerminalState
{
    private const int MaxEnded = 20;

    /// <summary>After this time nobody will say any more how a job ended.</summary>
    private static readonly TimeSpan Forgotten = TimeSpan.FromDays(1);
    private static readonly PrintProgress Waiting = new(PrintState.Queued, Sheet: null, Of: null, Reason: null);

    /// <summary>Of a terminal that was never there.</summary>
    public static TerminalState None { get; } =
        new()
        {
            Tokens = [],
            Items = [],
            Ended = [],
        };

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

    [Id(5)]
    public PrinterStatus? Printer { get; init; }

    [Id(6)]
    public bool IsRemoved { get; init; }

    /// <summary>As it was stored: what was empty may have been left out.</summary>
    public TerminalState Whole() =>
        this with
        {
            Tokens = Tokens.IsDefault ? [] : Tokens,
            Items = Items.IsDefault ? [] : Items,
            Ended = Ended.IsDefault ? [] : Ended,
        };

    /// <summary>Those under way, then those that ended; each the newest first.</summary>
    public IEnumerable<PrintJobInfo> Jobs() =>
        Items.Where(item => item.Item.Command is null).Reverse().Select(item => item.Describe()).Concat(Ended);

    /// <summary>With what the report of a job says about the printer.</summary>
    public TerminalState WithPrinter(PrintProgress report, DateTimeOffset now) =>
        report switch
        {
            { State: PrintState.Failed, Reason: null or "file-missing" or "file-unreadable" or "pages-missing" } =>
                this,
            { State: PrintState.Stopped or PrintState.Failed } => this with
            {
                Printer = new(report.Reason ?? "stopped", now),
            },
            _ => this with { Printer = new(Problem: null, now) },
        };

    public bool Knows(Guid id) => Find(id) is not null || Ended.Any(job => job.Id == id);

    public StoredItem? Find(Guid id) => Items.FirstOrDefault(item => item.Item.Id == id);

    /// <summary>The oldest item one of whose contents this is, that still waits to be fetched.</summary>
    public (StoredItem Item, QueuedFile File)? FindUnfetched(string storedName) =>
        Items
            .Where(item => !item.IsTaken)
            .SelectMany(item => item.Rest.Files, (item, file) => ((StoredItem, QueuedFile)?)(item, file))
            .FirstOrDefault(found => found!.Value.Item2.StoredName == storedName);

    public TerminalState Add(TerminalItem item, DateTimeOffset now) =>
        this with
        {
            Items = Items.Add(new StoredItem(item, now, TakenAt: null, Fetched: [], Waiting)),
        };

    public TerminalState Put(StoredItem item) =>
        this with
        {
            Items = [.. Items.Select(present => present.Item.Id == item.Item.Id ? item : present)],
        };

    /// <summary>A content was fetched; with the last one the item is done.</summary>
    public TerminalState Fetch(StoredItem item, QueuedFile file)
    {
        var next = item with
        {
            Fetched = item.Fetched.Add(file.Print),
            Progress = item.Progress with { State = PrintState.Taken },
        };
        return next.Rest.Files.IsEmpty ? End(next) : Put(next);
    }

    public TerminalState Take(StoredItem item, DateTimeOffset now) =>
        item.Item.Command is null
            ? Put(item with { TakenAt = now, Progress = item.Progress with { State = PrintState.Taken } })
            : End(item);

    /// <summary>Takes an item out; jobs are remembered for a while.</summary>
    public TerminalState End(StoredItem item) =>
        this with
        {
            Items = Items.RemoveAll(present => present.Item.Id == item.Item.Id),
            Ended = item.Item.Command is null ? [item.Describe(), .. Ended.Take(MaxEnded - 1)] : Ended,
        };

    /// <summary>The terminal was given these without an id, so that it can acknowledge none of them.</summary>
    public TerminalState SendPlain(ImmutableArray<Guid> items) =>
        Items
            .Where(item => items.Contains(item.Item.Id))
            .Aggregate(this, (next, item) =>
                item.Item.Command is null ? next.Put(item with { IsPlain = true }) : next.End(item)
            );

    /// <summary>The terminal is gone: how the jobs that it has will end is not known any more.</summary>
    public TerminalState Lose(DateTimeOffset now)
    {
        var items = Items.Select(item =>
            item.IsTaken
                ? item with
                {
                    Progress = item.Progress with { State = PrintState.Unknown },
                }
                : item with
                {
                    IsPlain = false,
                }
        );
        var lost = this with { Items = [.. items] };
        return lost
            .Items.Where(item => item.TakenAt + Forgotten < now)
            .Aggregate(lost, static (next, item) => next.End(item));
    }
}

/// <summary>A QR code that a terminal shows or showed, or a claim for which one was exchanged.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-qr-token")]
internal sealed record StoredQrToken(
    string Text,
    DateTimeOffset ShownUntil,
    DateTimeOffset GoodUntil,
    bool IsClaim = false
)
{
    /// <summary>The code when it is good for nothing any more: it is only to be freed.</summary>
    public StoredQrToken Used() =>
        this with
        {
            ShownUntil = DateTimeOffset.MinValue,
            GoodUntil = DateTimeOffset.MinValue,
        };
}

/// <summary>Something that a terminal is to do, as stored.</summary>
/// <param name="TakenAt">When the terminal said that it has it; null before.</param>
/// <param name="Fetched">The prints among its files whose content was fetched.</param>
/// <param name="IsPlain">Whether the terminal was given it without an id, before it said that it acknowledges.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-item")]
internal sealed record StoredItem(
    TerminalItem Item,
    DateTimeOffset QueuedAt,
    DateTimeOffset? TakenAt,
    ImmutableArray<Guid> Fetched,
    PrintProgress Progress,
    bool IsPlain = false
)
{
    public bool IsTaken => TakenAt is not null;

    /// <summary>What the terminal has still to be given of it.</summary>
    public TerminalItem Rest =>
        Fetched.IsEmpty ? Item : Item with { Files = Item.Files.RemoveAll(file => Fetched.Contains(file.Print)) };

    public PrintJobInfo Describe() =>
        new(
            Item.Id,
            Item.Files.Length,
            Item.Files.Sum(file => file.Sheets),
            Progress,
            QueuedAt,
            Item.Files.Select(file => file.File).ToImmutableArray()
        );
}
