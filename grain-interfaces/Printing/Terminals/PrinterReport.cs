namespace Actors.Printing;

/// <summary>What a terminal reports about its printer, whether or not a job is running.</summary>
/// <param name="Abilities">What the printer can do, or null to keep the abilities that were last reported.</param>
/// <param name="Problem">Why the printer cannot print, such as <c>paper-jam</c>, or null if it works.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.printer-report")]
public sealed record PrinterReport(PrinterAbilities? Abilities, string? Problem);
