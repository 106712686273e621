namespace Actors.Api.Printing;

/// <summary>
/// A claim: a QR token that is valid for ten minutes and lets a user send one job to a terminal. It does not stop other
/// users from printing at that terminal.
/// </summary>
/// <param name="Claim">The value to send as <c>qr_token</c>.</param>
/// <param name="TerminalName">The terminal's name, or null.</param>
/// <param name="ExpiresIn">The lifetime of the claim in seconds.</param>
/// <param name="Printer">The abilities and the current fault of the terminal's printer.</param>
public sealed record TerminalClaim(string Claim, string? TerminalName, int ExpiresIn, TerminalPrinter Printer);
