namespace Actors.Tallying;

/// <summary>A reader, and when its link ends by itself.</summary>
/// <param name="LinkEnd">Null if the reader has an end of its own, or if its campaign gives it none.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-access")]
public sealed record ReaderAccess(ReaderInfo Reader, LinkEnd? LinkEnd);
