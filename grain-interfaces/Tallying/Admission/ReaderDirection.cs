namespace Actors.Tallying;

/// <summary>Specifies whether a reader records entries, exits or both.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.tallying.reader-direction")]
public enum ReaderDirection
{
    Entry = 0,
    Exit = 1,
    Both = 2,
}
