namespace Actors.Printing;

/// <summary>A snapshot of a print job.</summary>
/// <param name="Files">The number of files in the job.</param>
/// <param name="FileIds">The IDs of the job's files, or null in a snapshot of a single file.</param>
/// <param name="FileSheets">The sheets of each of these files, or null in a snapshot of a single file.</param>
/// <param name="FileStates">
/// The state of each of these files, if a print-api terminal has downloaded some of them. Otherwise null.
/// </param>
/// <param name="FilePrints">The <see cref="QueuedFile.Print"/> of each of these files, or null if unknown.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.job-info")]
public sealed record PrintJobInfo(
    Guid Id,
    int Files,
    int Sheets,
    PrintProgress Progress,
    DateTimeOffset QueuedAt,
    ImmutableArray<Guid>? FileIds = null,
    ImmutableArray<int>? FileSheets = null,
    ImmutableArray<PrintState>? FileStates = null,
    ImmutableArray<Guid>? FilePrints = null
)
{
    /// <summary>Returns whether the job is known to be waiting or printing. A terminal can lose a taken job.</summary>
    public bool IsInProgress() => Progress.State is PrintState.Queued or PrintState.Printing or PrintState.Stopped;

    /// <summary>Returns the sheets of a failed job that came out, or null if the job has not failed.</summary>
    public int? GetSheetsPrintedBeforeFailure() => Progress.State is PrintState.Failed ? (Progress.Printed ?? 0) : null;

    /// <summary>Returns the ID under which this job's print of a file is charged, or null if it is unknown.</summary>
    public Guid? FindPrint(Guid file) => FileIds?.IndexOf(file) is int index and >= 0 ? FilePrints?[index] : null;

    /// <summary>Returns the job with the sheets and the progress of only one of its files.</summary>
    /// <remarks>A terminal prints the files in order, and counts the sheets over all of them.</remarks>
    public PrintJobInfo ForFile(Guid file)
    {
        if (FileIds is not { Length: > 1 } ids || FileSheets is not { } allSheets || !ids.Contains(file))
        {
            return this;
        }

        var index = ids.IndexOf(file);
        var sheets = allSheets[index];
        var sheetsBefore = allSheets.Take(index).Sum();
        var state = FileStates?[index] ?? Progress.State;
        var progress = Progress with
        {
            State = state,
            Reason = state == Progress.State ? Progress.Reason : null,
            Sheet = CountOwn(Progress.Sheet),
            Of = Progress.Of is null ? null : sheets,
            Printed = CountOwn(Progress.Printed),
        };
        if (progress.State is PrintState.Failed && progress.Printed == sheets)
        {
            // The job failed at a later file. This one is complete, and printing it again would be charged again.
            progress = progress with { State = PrintState.Done, Reason = null, Printed = null };
        }

        return new PrintJobInfo(Id, Files: 1, sheets, progress, QueuedAt);

        int? CountOwn(int? ofJob) => ofJob is { } count ? Math.Clamp(count - sheetsBefore, 0, sheets) : null;
    }
}
