namespace Actors.Api.Printing;

/// <summary>A print of a file that counts towards its owner's limit, or will once it has ended.</summary>
/// <param name="TerminalName">The terminal's name, or null if the terminal was removed.</param>
/// <param name="Refund">Null if the print was not refunded, and no refund was requested.</param>
public sealed record FilePrint(Guid Id, DateTimeOffset At, string? TerminalName, int Sheets, RefundStatus? Refund);
