namespace Actors.Tallying;

/// <summary>The last time that a reader's page was connected or uploaded scans.</summary>
/// <param name="Unsent">The number of scans still to be uploaded after the last sync, or null if not reported.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-contact")]
public sealed record ReaderContact(Guid Reader, string Name, DateTimeOffset At, int? Unsent = null);
