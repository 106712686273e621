namespace Actors.Api.Printing;

/// <summary>
/// A claim: a longer-lived QR token that lets a user send one job to a terminal. Other users can still print there in
/// the meantime.
/// </summary>
/// <param name="Claim">The value to send as <c>qr_token</c>.</param>
/// <param name="Terminal">The terminal's name, or null.</param>
/// <param name="ExpiresIn">The lifetime of the claim in seconds.</param>
public sealed record TerminalClaim(string Claim, string? Terminal, int ExpiresIn);
