namespace Actors.Printing;

/// <summary>A persisted job or command in a terminal's queue.</summary>
/// <param name="TakenAt">When the terminal acknowledged the job, or null if it has not.</param>
/// <param name="Fetched">
/// The files that the terminal has downloaded, identified by <see cref="QueuedFile.Print"/>.
/// </param>
/// <param name="IsPlain">
/// Whether the job was sent in the print-api format, which the terminal cannot acknowledge.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-item")]
internal sealed record StoredQueueItem(
    TerminalQueueItem Item,
    DateTimeOffset QueuedAt,
    DateTimeOffset? TakenAt,
    ImmutableArray<Guid> Fetched,
    PrintProgress Progress,
    bool IsPlain = false
)
{
    /// <summary>Whether the terminal has acknowledged the job.</summary>
    public bool IsTaken => TakenAt is not null;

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

    /// <summary>
    /// Returns a copy with a terminal's report. Only a failed job keeps the number of printed sheets, which cannot
    /// exceed the sheets that were reserved.
    /// </summary>
    public StoredQueueItem WithProgress(PrintProgress report)
    {
        int? printed = report is { State: PrintState.Failed, Printed: { } sheets }
            ? Math.Clamp(sheets, 0, WithoutFetchedFiles.Files.Sum(file => file.Sheets)) + CountFetchedSheets()
            : null;
        return this with { Progress = report with { Printed = printed } };
    }

    /// <summary>Returns the files of an ended job, each with only the sheets that came out.</summary>
    /// <remarks>Files are printed in order. Those that a print-api terminal downloaded are already charged.</remarks>
    public IEnumerable<QueuedFile> GetPrintedFiles()
    {
        var left = Progress.State is PrintState.Done ? int.MaxValue : (Progress.Printed ?? 0) - CountFetchedSheets();
        foreach (var file in WithoutFetchedFiles.Files)
        {
            if (left <= 0)
            {
                yield break;
            }

            yield return file with
            {
                Sheets = Math.Min(file.Sheets, left),
            };
            left -= file.Sheets;
        }
    }

    /// <remarks>A badge has no file IDs, because the help desk does not list it.</remarks>
    public PrintJobInfo ToJobInfo()
    {
        var listed = Item.Files.RemoveAll(BadgeJob.IsBadge);
        return new(
            Item.Id,
            Item.Files.Length,
            Item.Files.Sum(file => file.Sheets),
            Progress,
            QueuedAt,
            listed.Select(file => file.File).ToImmutableArray(),
            listed.Select(file => file.Sheets).ToImmutableArray(),
            Fetched.IsEmpty ? null : listed.Select(GetState).ToImmutableArray(),
            listed.Select(file => file.Print).ToImmutableArray()
        );
    }

    /// <summary>A downloaded file is printed, whatever becomes of the job. The others still wait for theirs.</summary>
    private PrintState GetState(QueuedFile file)
    {
        if (Fetched.Contains(file.Print))
        {
            return PrintState.Taken;
        }

        return Progress.State is PrintState.Taken && !IsTaken ? PrintState.Queued : Progress.State;
    }

    private int CountFetchedSheets() => Item.Files.Where(file => Fetched.Contains(file.Print)).Sum(file => file.Sheets);
}
