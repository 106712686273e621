namespace Actors.Printing;

/// <summary>A snapshot of a job in a terminal's queue. Each of its files has a record of its own print.</summary>
/// <param name="Files">The number of files in the job.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.job-info")]
public sealed record PrintJobInfo(Guid Id, int Files, int Sheets, PrintProgress Progress, DateTimeOffset QueuedAt)
{
    /// <summary>Returns the sheets that came out of a job that was cut short, or null for any other job.</summary>
    public int? GetSheetsPrintedBeforeEnd() =>
        Progress.State switch
        {
            PrintState.Failed => Progress.Printed ?? 0,
            PrintState.Cancelled or PrintState.Unknown => Progress.Printed ?? Progress.Sheet,
            _ => null,
        };
}
