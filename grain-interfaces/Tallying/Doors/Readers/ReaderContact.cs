namespace Actors.Tallying;

/// <summary>The last time that a reader was online, meaning that its page was connected or uploaded scans.</summary>
/// <param name="Unsent">How many scans were still waiting on the phone after its last sync, or null if unknown.</param>
/// <param name="Device">The device that synced last, or null if unknown.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-contact")]
public sealed record ReaderContact(
    Guid Reader,
    string Name,
    DateTimeOffset At,
    int? Unsent = null,
    Guid? Device = null
);
