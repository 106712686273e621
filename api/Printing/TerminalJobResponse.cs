namespace Actors.Api.Printing;

/// <summary>A print job on a terminal.</summary>
/// <param name="Files">The number of files in the job.</param>
/// <param name="Sheet">The sheets that have come out so far, or null if the terminal has not reported it.</param>
/// <param name="Reason">Why the job stopped or failed, if the terminal reported a reason.</param>
/// <param name="IsOpen">Whether the job is unfinished and can be cancelled.</param>
/// <param name="Printed">For a job that was cut short, the sheets that came out and were charged. Otherwise null.</param>
public sealed record TerminalJobResponse(
    Guid Id,
    int Files,
    int Sheets,
    PrintState State,
    int? Sheet,
    string? Reason,
    DateTimeOffset QueuedAt,
    bool IsOpen,
    int? Printed = null
)
{
    internal static TerminalJobResponse From(PrintJobInfo job, bool isOpen) =>
        new(
            job.Id,
            job.Files,
            job.Sheets,
            job.Progress.State,
            job.Progress.Sheet,
            job.Progress.Reason,
            job.QueuedAt,
            isOpen,
            job.GetSheetsPrintedBeforeEnd()
        );
}
