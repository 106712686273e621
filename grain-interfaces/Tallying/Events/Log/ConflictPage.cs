namespace Actors.Tallying;

/// <summary>A page of a campaign's conflicts, oldest first.</summary>
/// <param name="Cursor">The cursor with which to request the next page.</param>
/// <param name="More">Whether another page is available.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-page")]
public sealed record ConflictPage(long Cursor, bool More, ImmutableArray<ConflictInfo> Conflicts);
