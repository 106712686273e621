namespace Actors.Printing;

/// <summary>A print that was charged, or for which a refund was requested.</summary>
/// <param name="Terminal">The terminal's ID.</param>
/// <param name="Refund">Null if the print was not refunded, and no refund was requested.</param>
public sealed record AccountedPrint(Guid Id, DateTimeOffset At, string Terminal, int Sheets, RefundStatus? Refund);
