namespace Actors.Api.Https;

/// <summary>The local certificate authorities that phones should stop trusting, by SHA-256 fingerprint.</summary>
/// <param name="Broad">The current authority, if it can vouch for more than servers. Otherwise null.</param>
/// <param name="Replaced">Such an authority that was replaced, until its removal from the phones is confirmed.</param>
internal sealed record AuthorityState(string? Broad = null, string? Replaced = null);
