namespace Actors.Tallying.Events;

/// <summary>A position in one campaign's scan log.</summary>
public sealed record LogCursor(string Campaign, long Position);
