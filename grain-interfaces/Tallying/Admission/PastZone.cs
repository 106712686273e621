namespace Actors.Tallying;

/// <summary>A reader's former default zone.</summary>
/// <param name="Until">When the reader was given other zones.</param>
/// <param name="Zones">All of its zones until then, if it had several.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.past-zone")]
public sealed record PastZone(string Zone, DateTimeOffset Until, string[]? Zones = null);
