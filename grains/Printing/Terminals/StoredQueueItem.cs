namespace Actors.Printing;

/// <summary>A persisted job or command in a terminal's queue.</summary>
/// <param name="TakenAt">When the terminal acknowledged the job, or null if it has not.</param>
/// <param name="Fetched">
/// The files that the terminal has downloaded, identified by <see cref="QueuedFile.Print"/>.
/// </param>
/// <param name="IsPlain">
/// Whether the job was sent in the print-api format, which the terminal cannot acknowledge.
/// </param>
/// <param name="IsLookup">See <see cref="QueuePrintJob.IsLookup"/>.</param>
/// <param name="HasLastFile">Whether the terminal has downloaded the last of an acknowledged job's files.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-item")]
internal sealed record StoredQueueItem(
    TerminalQueueItem Item,
    DateTimeOffset QueuedAt,
    DateTimeOffset? TakenAt,
    ImmutableArray<Guid> Fetched,
    PrintProgress Progress,
    bool IsPlain = false,
    bool IsLookup = false,
    bool HasLastFile = false
)
{
    /// <summary>Whether the terminal has acknowledged the job.</summary>
    public bool IsTaken => TakenAt is not null;

    /// <summary>Whether the job has records of prints, which commands and badges have not.</summary>
    public bool HasPrints => Item.Command is null && !BadgeJob.IsBadge(Item);

    /// <summary>The job or command, without the files that the terminal has already downloaded.</summary>
    public TerminalQueueItem WithoutFetchedFiles =>
        Fetched.IsEmpty ? Item : Item with { Files = Item.Files.RemoveAll(file => Fetched.Contains(file.Print)) };

    /// <summary>Returns the files of which nothing can have come out yet.</summary>
    /// <remarks>
    /// A print-api terminal begins a file by downloading it. A kiosk begins a job by acknowledging it, unless it then
    /// reports that the printer has stopped before the first sheet, for example because it has no paper.
    /// </remarks>
    public ImmutableArray<QueuedFile> ListWaitingFiles() =>
        !IsTaken || Progress is { State: PrintState.Stopped, Sheet: 0 } ? WithoutFetchedFiles.Files : [];

    public bool HasBegun() => ListWaitingFiles().Length < Item.Files.Length;

    /// <summary>Returns whether this is a badge that the terminal has acknowledged, but not reported on.</summary>
    public bool IsUnstartedBadge() => IsTaken && Progress.State is PrintState.Taken && BadgeJob.IsBadge(Item);

    public StoredQueueItem AsInterrupted() => this with { Progress = Progress with { State = PrintState.Unknown } };

    /// <summary>Returns a copy with a terminal's report. Only a failed job keeps the number of printed sheets.</summary>
    public StoredQueueItem WithProgress(PrintProgress report)
    {
        if (report.State is not PrintState.Failed)
        {
            return this with { Progress = report with { Printed = null } };
        }

        var expected = WithoutFetchedFiles.Files.Sum(file => file.Sheets);
        var printed = Math.Clamp(report.Printed ?? report.Sheet ?? Progress.Sheet ?? 0, 0, expected);
        if (printed == expected && report.Reason is "file-missing")
        {
            // The terminal has come to a file that was taken out of the job.
            return this with { Progress = new(PrintState.Done, expected, expected, Reason: null) };
        }

        var fetched = Item.Files.Sum(file => file.Sheets) - expected;
        return this with { Progress = report with { Printed = printed + fetched } };
    }

    public StoredQueueItem WithFiles(IEnumerable<QueuedFile> files) =>
        this with
        {
            Item = Item with { Files = [.. files] },
        };

    public PrintJobInfo ToJobInfo() =>
        new(Item.Id, Item.Files.Length, Item.Files.Sum(file => file.Sheets), Progress, QueuedAt);
}
