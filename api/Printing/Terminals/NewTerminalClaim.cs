namespace Actors.Api.Printing;

/// <summary>A request to exchange a QR token for a claim.</summary>
/// <param name="QrToken">The token that the terminal shows, with or without its prefix.</param>
public sealed record NewTerminalClaim([property: Required, StringLength(2_000)] string QrToken);
