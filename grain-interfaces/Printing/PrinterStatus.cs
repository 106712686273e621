namespace Actors.Printing;

/// <summary>The printer's last reported status.</summary>
/// <remarks>Terminals report only while printing, and print-api terminals never report.</remarks>
/// <param name="Problem">A reason such as <c>paper-out</c>, or null if the printer was working.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.printer-status")]
public sealed record PrinterStatus(string? Problem, DateTimeOffset At);
