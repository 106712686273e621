namespace Actors.Tallying;

/// <summary>The last time that a reader's page was connected or uploaded scans.</summary>
/// <param name="Unsent">
/// The number of scans that the page had not uploaded yet after its last sync, or null if it did not report this.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-contact")]
public sealed record ReaderContact(Guid Reader, string Name, DateTimeOffset At, int? Unsent = null);
