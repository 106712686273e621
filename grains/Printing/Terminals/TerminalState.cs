namespace Actors.Printing;

/// <summary>The persistent state of a terminal. It is immutable: methods that change it return a copy.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.terminal-state")]
internal sealed record TerminalState
{
    public const string Name = "terminal";

    private const int MaxEndedJobs = 20;
    private const int MaxWithdrawnFiles = 1_000;

    /// <summary>The maximum number of unused claims. At this limit, a new claim invalidates the oldest.</summary>
    private const int MaxClaims = 30;

    private static readonly TimeSpan s_maxDownloadDuration = TimeSpan.FromHours(1);

    private static readonly PrintProgress s_queuedProgress = new(
        PrintState.Queued,
        Sheet: null,
        Of: null,
        Reason: null
    );

    /// <summary>The state of a terminal that has never been used.</summary>
    public static TerminalState Empty { get; } =
        new()
        {
            Tokens = [],
            Items = [],
            Ended = [],
        };

    /// <summary>
    /// The QR tokens and claims that are reserved for this terminal. The last entry is the QR token on the screen.
    /// </summary>
    [Id(0)]
    public ImmutableArray<StoredQrToken> Tokens { get; init; }

    /// <summary>The unfinished jobs and commands, in queue order.</summary>
    [Id(1)]
    public ImmutableArray<StoredQueueItem> Items { get; init; }

    /// <summary>The most recently ended jobs, newest first.</summary>
    [Id(2)]
    public ImmutableArray<PrintJobInfo> Ended { get; init; }

    /// <summary>When the terminal was last known to be online, or null if it has never connected.</summary>
    [Id(3)]
    public DateTimeOffset? SeenAt { get; init; }

    /// <summary>
    /// The next QR token to display. Queuing a job changes the QR token on the screen, and reserving the next one in
    /// advance makes that faster.
    /// </summary>
    [Id(4)]
    public StoredQrToken? Spare { get; init; }

    /// <summary>The last status that the terminal reported for its printer, or null.</summary>
    [Id(5)]
    public PrinterStatus? Printer { get; init; }

    /// <summary>Whether staff have removed the terminal. A removed terminal accepts no jobs or commands.</summary>
    [Id(6)]
    public bool IsRemoved { get; init; }

    /// <summary>What the printer can do, or null if the terminal has not reported it.</summary>
    [Id(8)]
    public PrinterAbilities? Abilities { get; init; }

    /// <summary>
    /// Whether the problem in <see cref="Printer"/> comes from a <see cref="PrinterReport"/>. Only another such report
    /// clears it: a job can finish with the last sheet in the tray.
    /// </summary>
    [Id(9)]
    public bool HasReportedFault { get; init; }

    /// <summary>
    /// The files whose downloads must not complete, because their sheets have been released. A print-api terminal
    /// cannot be told of a cancellation, and may download a job that it was sent long before.
    /// </summary>
    [Id(10)]
    public ImmutableArray<WithdrawnFile>? Withdrawn { get; init; }

    /// <inheritdoc cref="TerminalInfo.UnlockId"/>
    [Id(11)]
    public Guid? UnlockId { get; init; }

    /// <summary>When a print-api terminal last looked up a PIN or downloaded a file, for <see cref="JobSpacing"/>.</summary>
    [Id(13)]
    public DateTimeOffset? BusyAt { get; init; }

    /// <summary>Returns a copy in which arrays left uninitialized by deserialization are empty.</summary>
    public TerminalState WithInitializedArrays() =>
        this with
        {
            Tokens = Tokens.IsDefault ? [] : Tokens,
            Items = Items.IsDefault ? [] : Items,
            Ended = Ended.IsDefault ? [] : Ended,
        };

    /// <summary>Returns the unfinished jobs, then the finished jobs. Each group is newest first.</summary>
    public IEnumerable<PrintJobInfo> GetJobs() =>
        Items.Where(item => item.Item.Command is null).Reverse().Select(item => item.ToJobInfo()).Concat(Ended);

    /// <summary>Returns the state of each job that is new or has advanced since an earlier version.</summary>
    public IEnumerable<PrintState> ListJobStatesReachedSince(TerminalState earlier) =>
        GetJobs()
            .ExceptBy(earlier.GetJobs().Select(job => (job.Id, job.Progress.State)), job =>
                (job.Id, job.Progress.State)
            )
            .Select(job => job.Progress.State);

    public QrToken? GetDisplayedToken() => Tokens is [.., var last] ? new QrToken(last.Text, last.ShownUntil) : null;

    public StoredQrToken? FindValidToken(string text, DateTimeOffset now) =>
        Tokens.FirstOrDefault(token => token.Text == text && token.GoodUntil > now);

    public TerminalState InvalidateToken(string? text) =>
        this with
        {
            Tokens = [.. Tokens.Select(token => token.Text == text ? token.Invalidate() : token)],
        };

    public TerminalState InvalidateSpareToken() =>
        Spare is null ? this : this with { Tokens = [Spare.Invalidate(), .. Tokens], Spare = null };

    /// <summary>Invalidates a scanned QR token, and adds the claim that replaces it.</summary>
    public TerminalState ExchangeToken(string text, StoredQrToken claim, DateTimeOffset now)
    {
        var oldest = Tokens.Where(token => token.IsClaim && token.GoodUntil > now).ElementAtOrDefault(MaxClaims - 1);
        var others = InvalidateToken(text).InvalidateToken(oldest?.Text).Tokens;
        return this with { Tokens = [claim, .. others] };
    }

    /// <summary>
    /// Updates the printer's status from a job's progress report. A failure that the printer did not cause, such as an
    /// unreadable PDF, leaves the status unchanged.
    /// </summary>
    public TerminalState WithPrinterStatus(PrintProgress report, DateTimeOffset now) =>
        report switch
        {
            _ when HasReportedFault => this,
            { State: PrintState.Failed, Reason: null or "cancelled" } => this,
            { State: PrintState.Failed, Reason: "file-missing" or "file-unreadable" or "pages-missing" } => this,
            { State: PrintState.Stopped or PrintState.Failed } => this with
            {
                Printer = new(report.Reason ?? "stopped", now),
            },
            _ => this with { Printer = new(Problem: null, now) },
        };

    /// <summary>Applies a report about the printer. A repeated report returns an equal state.</summary>
    public TerminalState WithPrinterReport(PrinterReport report, DateTimeOffset now)
    {
        // A printer without a fault can still refuse jobs, so a failed job stays visible until the next one prints.
        var keepsStatus =
            Printer is not null
            && (Printer.Problem == report.Problem || (report.Problem is null && Printer.IsFailedJob()));
        var keepsAbilities = report.Abilities is null || report.Abilities.IsSameAs(Abilities);
        return this with
        {
            Printer = keepsStatus ? Printer : new PrinterStatus(report.Problem, now),
            Abilities = keepsAbilities ? Abilities : report.Abilities,
            HasReportedFault = report.Problem is not null,
        };
    }

    private TerminalState WithoutPrinterReport() =>
        this with
        {
            Printer = HasReportedFault ? null : Printer,
            Abilities = null,
            HasReportedFault = false,
        };

    /// <summary>Returns null for a terminal that has never connected or was removed.</summary>
    public ListedPrinter? ToListedPrinter() =>
        SeenAt is null || IsRemoved
            ? null
            : new ListedPrinter(
                Abilities?.TwoSided ?? true,
                Abilities?.Colour is true,
                Abilities is not null,
                Printer?.Problem
            );

    public bool IsQueuedOrEnded(Guid id) => FindQueuedItem(id) is not null || FindEndedJob(id) is not null;

    public PrintJobInfo? FindEndedJob(Guid id) => Ended.FirstOrDefault(job => job.Id == id);

    public StoredQueueItem? FindQueuedItem(Guid id) => Items.FirstOrDefault(item => item.Item.Id == id);

    /// <summary>Returns the job that has a print, unless a print-api terminal has already downloaded it.</summary>
    public StoredQueueItem? FindItemOfPrint(Guid print) =>
        Items.FirstOrDefault(item => item.WithoutFetchedFiles.Files.Any(file => file.Print == print));

    /// <summary>Returns the lookup that this one repeats: the same file and options, not yet downloaded.</summary>
    public StoredQueueItem? FindSameLookup(QueuePrintJob lookup) =>
        Items.FirstOrDefault(item =>
            lookup.IsLookup
            && item is { IsLookup: true, Item.Files: [var file] }
            && (file.File, file.Options) == (lookup.Files[0].File, lookup.Files[0].Options)
        );

    /// <summary>Returns the jobs that were cancelled after the terminal took them, and whose end it has not reported.</summary>
    public IEnumerable<Guid> ListUnconfirmedCancellations() =>
        Ended
            .Where(job => job.Progress is { State: PrintState.Cancelled, Sheet: not null, Printed: null })
            .Select(job => job.Id);

    /// <summary>
    /// Returns the oldest unacknowledged job for which the terminal still has to download this file, or null.
    /// </summary>
    public (StoredQueueItem Item, QueuedFile File)? FindJobAwaitingDownload(string storedName)
    {
        foreach (var item in Items.Where(item => !item.IsTaken))
        {
            if (item.WithoutFetchedFiles.Files.FirstOrDefault(queued => queued.StoredName == storedName) is { } file)
            {
                return (item, file);
            }
        }

        return null;
    }

    /// <summary>Returns the acknowledged job of several files whose last download this is, or null.</summary>
    public StoredQueueItem? FindJobEndingWith(string storedName) =>
        Items.FirstOrDefault(item =>
            item is { IsTaken: true, HasLastFile: false, Item.Files.Length: > 1 }
            && item.Item.Files[^1].StoredName == storedName
        );

    /// <summary>Returns whether a job has a file of this name, or else none that had it was cancelled.</summary>
    public bool MayDownload(string storedName) =>
        !IsWithdrawn(storedName)
        || Items.Any(item => item.WithoutFetchedFiles.Files.Any(file => file.StoredName == storedName));

    private TerminalState AddWithdrawn(ImmutableArray<QueuedFile> files, DateTimeOffset now)
    {
        var added = files.Select(file => new WithdrawnFile(
            WithdrawnFile.HashName(file.StoredName),
            (file.ExpiresAt > now ? file.ExpiresAt.Value : now) + s_maxDownloadDuration
        ));
        return this with { Withdrawn = (Withdrawn ?? []).Union(added).TakeLast(MaxWithdrawnFiles).ToImmutableArray() };
    }

    public TerminalState RemoveOldWithdrawn(DateTimeOffset now) =>
        this with
        {
            Withdrawn = Withdrawn?.RemoveAll(file => file.Until <= now),
        };

    public TerminalState Enqueue(TerminalQueueItem item, bool isLookup, DateTimeOffset now) =>
        this with
        {
            Items = Items.Add(CreateItem(item, isLookup, now)),
            BusyAt = isLookup ? now : BusyAt,
        };

    public TerminalState ReplaceItem(StoredQueueItem item) =>
        this with
        {
            Items = [.. Items.Select(existing => existing.Item.Id == item.Item.Id ? item : existing)],
        };

    /// <summary>Marks a file as downloaded, and ends the job if that was its last file.</summary>
    public TerminalState MarkFileDownloaded(StoredQueueItem item, QueuedFile file, DateTimeOffset now)
    {
        var next = item with
        {
            Fetched = item.Fetched.Add(file.Print),
            Progress = item.Progress with { State = PrintState.Taken },
        };
        return ReplaceOrFinish(next) with { BusyAt = now };
    }

    /// <summary>Lets a deleted file expire in all jobs, which cancels its prints as soon as they wait or pause.</summary>
    public TerminalState ExpireFile(Guid id, DateTimeOffset now)
    {
        var items = Items.Select(item =>
            item.WithFiles(item.Item.Files.Select(file => file.File == id ? file with { ExpiresAt = now } : file))
        );
        return this with { Items = [.. items] };
    }

    /// <summary>Takes one file out of a job whose other files the terminal prints in any case.</summary>
    public TerminalState RemoveFile(StoredQueueItem item, QueuedFile file, string? reason, DateTimeOffset now) =>
        item.Item.Files.Length == 1
            ? Cancel(item, reason, now)
            : AddWithdrawn([file], now).ReplaceOrFinish(item.WithFiles(item.Item.Files.Remove(file)));

    /// <summary>Ends a kiosk's job at one of its files, and makes the files that remain to be printed a new job.</summary>
    /// <remarks>A kiosk knows a job only as a whole. It stops when it is told to, or when it is refused a file.</remarks>
    /// <param name="isReached">Whether the kiosk has printed the files before this one.</param>
    /// <param name="queuedAt">The time from which the new job's deadlines count.</param>
    public TerminalState SplitJob(
        StoredQueueItem item,
        QueuedFile file,
        bool isReached,
        string? reason,
        DateTimeOffset queuedAt,
        DateTimeOffset now
    )
    {
        var files = item.Item.Files;
        var index = files.IndexOf(file);
        var ended =
            item.IsTaken && !isReached
                ? AddWithdrawn(files[index..], now).ReplaceItem(item.WithFiles(files[..index]))
                : Cancel(item, reason, now);
        var rest = item.IsTaken ? files[(index + 1)..] : files.Remove(file);
        if (rest.IsEmpty)
        {
            return ended;
        }

        var job = new TerminalQueueItem(Guid.NewGuid(), rest, Command: null);

        // A terminal that misses the cancellation must not print these files in both jobs.
        ended = ended.AddWithdrawn(rest, now);
        return ended with { Items = ended.Items.Add(ended.CreateItem(job, isLookup: false, queuedAt)) };
    }

    /// <summary>Shows a terminal's final report on a job that had ended without one.</summary>
    public TerminalState WithLateReport(PrintJobInfo job, PrintProgress report)
    {
        if (
            report.State is not (PrintState.Done or PrintState.Failed)
            || job.Progress is not { State: PrintState.Cancelled or PrintState.Unknown, Printed: null }
        )
        {
            return this;
        }

        var printed =
            report.State is PrintState.Done ? job.Sheets : report.Printed ?? report.Sheet ?? job.Progress.Sheet;
        var progress = job.Progress.State is PrintState.Cancelled ? job.Progress : report;
        var corrected = job with { Progress = progress with { Printed = Math.Min(printed ?? 0, job.Sheets) } };
        return this with { Ended = Ended.Replace(job, corrected) };
    }

    /// <summary>
    /// Records the terminal's acknowledgement. A job stays in the queue, and a command is removed from it.
    /// </summary>
    public TerminalState Acknowledge(StoredQueueItem item, DateTimeOffset now) =>
        item.Item.Command is null
            ? ReplaceItem(item with { TakenAt = now, Progress = item.Progress with { State = PrintState.Taken } })
            : FinishItem(item);

    /// <summary>Removes a job or command from the queue. A job is added to <see cref="Ended"/>.</summary>
    public TerminalState FinishItem(StoredQueueItem item) =>
        this with
        {
            Items = Items.RemoveAll(existing => existing.Item.Id == item.Item.Id),
            Ended = item.Item.Command is null ? [item.ToJobInfo(), .. Ended.Take(MaxEndedJobs - 1)] : Ended,
        };

    /// <param name="reason">One of <see cref="CancelReasons"/>, or null.</param>
    public TerminalState Cancel(StoredQueueItem item, string? reason, DateTimeOffset now)
    {
        var sheet = item.IsTaken ? item.Progress.Sheet ?? 0 : (int?)null;
        var progress = item.Progress with { State = PrintState.Cancelled, Reason = reason, Sheet = sheet };
        return AddWithdrawn(item.IsTaken || !item.HasPrints ? [] : item.WithoutFetchedFiles.Files, now)
            .FinishItem(item with { Progress = progress });
    }

    /// <summary>
    /// Marks jobs as sent in the print-api format, so that no acknowledgement is expected. Commands sent in that format
    /// are removed from the queue.
    /// </summary>
    public TerminalState MarkSentInPrintApiFormat(ImmutableArray<Guid> items) =>
        Items
            .Where(item => items.Contains(item.Item.Id))
            .Aggregate(this, (next, item) =>
                item.Item.Command is null ? next.ReplaceItem(item with { IsPlain = true }) : next.FinishItem(item)
            );

    /// <summary>Returns the state for a new connection, which ends any earlier one.</summary>
    public TerminalState Connect(TerminalAbilities abilities, DateTimeOffset now)
    {
        var next = Disconnect() with { SeenAt = now };

        // A print-api terminal may have taken over the API token of a kiosk, and would never correct its reports.
        return abilities.Reports ? next : next.WithoutPrinterReport();
    }

    /// <summary>Returns the state after the terminal has disconnected.</summary>
    /// <remarks>
    /// Acknowledged jobs get the state <see cref="PrintState.Unknown"/>. Unacknowledged jobs and commands are resent
    /// when the terminal reconnects, and so are unfinished badges.
    /// </remarks>
    public TerminalState Disconnect()
    {
        var items = Items.Select(item =>
            item.IsTaken && !item.IsUnstartedBadge() ? item.AsInterrupted() : item with { IsPlain = false }
        );
        return this with { Items = [.. items] };
    }

    /// <summary>Ends the interrupted jobs that were acknowledged more than a day ago.</summary>
    /// <param name="isConnected">If true, only jobs whose state is unknown count as interrupted.</param>
    public TerminalState FinishUnreportedJobs(bool isConnected, DateTimeOffset now) =>
        Items
            .Where(item => item.TakenAt + TerminalQueueRules.ReportTimeout < now)
            .Where(item => !isConnected || item.Progress.State is PrintState.Unknown)
            .Select(item => item.IsUnstartedBadge() ? item : item.AsInterrupted())
            .Aggregate(this, static (next, item) => next.FinishItem(item));

    private TerminalState ReplaceOrFinish(StoredQueueItem item) =>
        item.WithoutFetchedFiles.Files.IsEmpty ? FinishItem(item) : ReplaceItem(item);

    private StoredQueueItem CreateItem(TerminalQueueItem item, bool isLookup, DateTimeOffset now)
    {
        var stored = new StoredQueueItem(item, now, TakenAt: null, Fetched: [], s_queuedProgress, IsLookup: isLookup);
        return stored.WithFiles(item.Files.Select(file => file with { StoredName = ChooseDownloadName(file) }));

        // A print that has moved to another job may have used up its own name too.
        string ChooseDownloadName(QueuedFile file)
        {
            var plain = DownloadNames.GetStoredName(file.StoredName);
            if (!IsWithdrawn(plain))
            {
                return plain;
            }

            var own = DownloadNames.Create(plain, file.Print);
            return IsWithdrawn(own) ? DownloadNames.Create(plain, item.Id) : own;
        }
    }

    private bool IsWithdrawn(string storedName)
    {
        var hash = WithdrawnFile.HashName(storedName);
        return Withdrawn?.Any(file => file.NameHash == hash) is true;
    }
}
