namespace Actors.Tallying;

/// <summary>When a reader's link ends by itself. It is computed from its campaign, and never stored.</summary>
/// <param name="At">The exclusive end, unless the campaign changes or a door scans before then.</param>
/// <param name="AfterScan">How long a further scan keeps the link open at least.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.link-end")]
public sealed record LinkEnd(DateTimeOffset At, TimeSpan AfterScan);
