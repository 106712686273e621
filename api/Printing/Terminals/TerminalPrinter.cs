namespace Actors.Api.Printing;

/// <summary>What a user should know about a terminal before printing there.</summary>
/// <param name="Abilities">What the printer can do, or null if the terminal has not reported it.</param>
/// <param name="Problem">Why the printer cannot print now, such as <c>paper-out</c>, or null.</param>
/// <param name="OfflineSince">Since when the terminal has been offline, or null if it is connected.</param>
public sealed record TerminalPrinter(PrinterAbilities? Abilities, string? Problem, DateTimeOffset? OfflineSince = null);
