namespace Actors.Tallying;

/// <summary>A number of attendees inside who share the same automatic check-out time.</summary>
/// <param name="Until">When they are checked out automatically, or null for never.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.inside-count")]
public sealed record InsideCount(DateTimeOffset? Until, long Count);
