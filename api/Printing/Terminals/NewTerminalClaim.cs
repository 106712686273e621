namespace Actors.Api.Printing;

/// <summary>A request to exchange a scanned QR token for a claim, which stays valid for ten minutes.</summary>
/// <param name="QrToken">The QR token that the terminal shows, with or without its prefix.</param>
public sealed record NewTerminalClaim([property: Required, StringLength(2_000)] string QrToken);
