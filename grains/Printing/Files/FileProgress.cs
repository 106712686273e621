namespace Actors.Printing;

/// <summary>The progress of one print of a file.</summary>
/// <param name="Job">The job's ID, or null if a terminal fetched the file by PIN.</param>
/// <param name="At">When the print was requested.</param>
/// <param name="Sheets">The sheets that the file takes at this terminal, or null if they are not known.</param>
internal sealed record FileProgress(
    Guid File,
    string Terminal,
    Guid? Job,
    DateTimeOffset At,
    PrintState State,
    string? Reason = null,
    int? Sheets = null
)
{
    public static FileProgress From(Guid file, string terminal, PrintJobInfo job)
    {
        var own = job.ForFile(file);
        return new(file, terminal, job.Id, job.QueuedAt, own.Progress.State, own.Progress.Reason)
        {
            Sheets = job.FileSheets is null ? null : own.Sheets,
        };
    }

    public static FileProgress From(PrintLogEntry print) =>
        new(print.File, print.Terminal, Job: null, print.At, PrintState.Taken, Sheets: print.Sheets);
}
