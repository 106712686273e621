namespace Actors.Printing;

/// <summary>Decides what a print is charged: the sheets that came out, as far as its terminal can tell.</summary>
internal static class PrintSettlement
{
    /// <summary>Applies a terminal's report to the prints of a job.</summary>
    /// <param name="job">
    /// The unconfirmed prints, in order. A terminal prints them in that order, and counts the sheets over all of them.
    /// </param>
    public static IEnumerable<PrintRecord> Report(IReadOnlyList<PrintRecord> job, PrintProgress report)
    {
        var isFinal = report.State is PrintState.Done or PrintState.Failed;
        var before = 0;
        var isReached = true;
        foreach (var (index, print) in job.Index())
        {
            // Only a final report lowers a count. Any other may be older than the last one.
            var reported = CountOwn(CountJob(report, print, hasBegun: index == 0 || print.Sheets > 0), before, print);
            var sheets = isFinal ? reported ?? print.Sheets : Math.Max(reported ?? 0, print.Sheets);

            // The last sheet of a job can still jam, so the terminal has the last word on it.
            var hasMovedOn = isFinal || report.State is PrintState.Unknown || index < job.Count - 1;
            var isComplete = sheets == print.Ordered && hasMovedOn;
            var counted = Charge(print, sheets) with { Sheet = CountOwn(report.Sheet, before, print) ?? print.Sheet };
            var next = isComplete ? Complete(counted) : Follow(counted, report, isReached);
            yield return isFinal ? next with { Phase = PrintPhase.Confirmed } : next;

            before += print.Ordered;
            isReached = isComplete;
        }
    }

    /// <summary>Begins a print, because its terminal has acknowledged the job.</summary>
    public static PrintRecord Begin(PrintRecord print, DateTimeOffset now) =>
        print with
        {
            State = PrintState.Taken,
            At = now,
        };

    /// <summary>Charges a print in full. A download is the only sign that a print-api terminal gives.</summary>
    public static PrintRecord Download(PrintRecord print, DateTimeOffset now) =>
        Charge(Begin(print, now), print.Ordered) with
        {
            Phase = PrintPhase.Confirmed,
        };

    /// <summary>Ends a print that has left its terminal's queue without a report. It stays charged as last seen.</summary>
    /// <param name="state"><see cref="PrintState.Cancelled"/> or <see cref="PrintState.Unknown"/>.</param>
    public static PrintRecord End(PrintRecord print, PrintState state, string? reason)
    {
        var wasAcknowledged = print.State is not PrintState.Queued || print.Sheet is not null;
        return print with
        {
            State = state,
            Reason = reason,
            Phase = wasAcknowledged ? PrintPhase.Unconfirmed : PrintPhase.Confirmed,
        };
    }

    /// <summary>The sample terminal uses no paper, so it stays out of quotas, statistics and webhooks.</summary>
    private static PrintRecord Charge(PrintRecord print, int sheets) =>
        SampleIds.IsSample(print.Terminal) ? print : print with { Sheets = sheets };

    /// <summary>Returns the sheets of the job that a report vouches for, or null if it has no count.</summary>
    private static int? CountJob(PrintProgress report, PrintRecord print, bool hasBegun) =>
        report.State switch
        {
            PrintState.Failed => report.Printed ?? report.Sheet,
            // A terminal is also done when it has skipped a file that it was refused.
            PrintState.Done when print.State is PrintState.Cancelled && !hasBegun => report.Sheet,
            PrintState.Done => int.MaxValue,
            _ => report.Sheet,
        };

    private static int? CountOwn(int? ofJob, int before, PrintRecord print) =>
        ofJob is { } count ? Math.Clamp(count - before, 0, print.Ordered) : null;

    private static PrintRecord Complete(PrintRecord print) =>
        print with
        {
            State = PrintState.Done,
            Reason = null,
            Phase = print.IsOpen ? PrintPhase.Unconfirmed : print.Phase,
        };

    /// <summary>Gives an incomplete print the state of its job.</summary>
    /// <param name="isReached">Whether the prints before it are complete.</param>
    private static PrintRecord Follow(PrintRecord print, PrintProgress report, bool isReached)
    {
        var isCorrected = report.State is PrintState.Failed && print.State is not PrintState.Cancelled;
        if (!print.IsOpen && !isCorrected)
        {
            return print;
        }

        if (report.State is PrintState.Printing && !isReached)
        {
            return print with { State = PrintState.Queued, Reason = null, Sheet = 0 };
        }

        return print with
        {
            State = report.State,
            Reason = report.Reason,
            Fault = report.State is PrintState.Stopped ? report.Reason ?? "stopped" : print.Fault,
        };
    }
}
