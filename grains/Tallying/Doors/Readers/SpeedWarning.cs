namespace Actors.Tallying.Doors;

/// <summary>The finding that a reader has scanned faster than people can walk.</summary>
/// <param name="ReaderId">The reader's public ID, which is not a credential.</param>
/// <param name="DetectedAt">When this was last detected.</param>
public sealed record SpeedWarning(string Campaign, Guid ReaderId, string ReaderName, DateTimeOffset DetectedAt);
