namespace Actors.Printing;

/// <summary>The last reported status of the printer attached to a terminal.</summary>
/// <remarks>Terminals report the status only while printing. Legacy terminals never report it.</remarks>
/// <param name="Problem">A reason such as <c>paper-out</c>, or null if the printer was working.</param>
/// <param name="At">When the terminal reported this status.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.printer-status")]
public sealed record PrinterStatus(string? Problem, DateTimeOffset At);
