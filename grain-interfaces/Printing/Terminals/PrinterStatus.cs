namespace Actors.Printing;

/// <summary>The last reported status of the printer attached to a terminal.</summary>
/// <remarks>Some terminals report the status only while printing. print-api terminals never report it.</remarks>
/// <param name="Problem">A reason such as <c>paper-out</c>, or null if the printer was working.</param>
/// <param name="At">When the terminal reported this status.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.printer-status")]
public sealed record PrinterStatus(string? Problem, DateTimeOffset At)
{
    /// <summary>Returns whether the problem is how the last job ended, which the next job may not share.</summary>
    public bool IsFailedJob() => Problem is "aborted" or "not-taken" or "no-answer";

    /// <summary>Returns the problem if it keeps the printer from printing until it is fixed, or null.</summary>
    public string? GetOngoingProblem() => IsFailedJob() ? null : Problem;
}
