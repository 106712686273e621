namespace Actors.Tallying.Events;

/// <summary>A row of the scan log in a <see cref="LogTail"/>, converted to its events.</summary>
internal sealed record LogTailRow(long Position, ImmutableArray<TallyEvent> Events);
