namespace Actors.Tallying;

/// <summary>A reader's former zone.</summary>
/// <param name="Until">When the reader was moved to another zone.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.past-zone")]
public sealed record PastZone(string Zone, DateTimeOffset Until);
