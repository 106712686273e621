namespace Actors.Tallying;

/// <summary>
/// A reader (scanner), keyed by its UUID. Its web page scans certificates, possibly offline, and uploads the scans to
/// this grain. Connected pages are notified of the scans of the campaign's other readers.
/// </summary>
[Alias("actors.tallying.reader")]
public interface IReaderGrain : IWatchedGrain
{
    /// <summary>Creates or updates the reader.</summary>
    [Alias("save"), Idempotent]
    Task<SaveReaderStatus> SaveAsync(ReaderInfo reader);

    /// <summary>Returns the reader, or null if it does not exist.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<ReaderInfo?> GetAsync();

    /// <summary>
    /// Processes a batch of scans and returns once the decisions are durable. A scan that could not be decided in time
    /// has the outcome <see cref="ScanOutcome.Unconfirmed"/>.
    /// </summary>
    /// <exception cref="ArgumentException">The batch has more than 1,000 scans.</exception>
    [Alias("sync"), Idempotent]
    Task<SyncOutcome> SyncAsync(SyncScans command);

    /// <summary>
    /// Receives scan events from another silo. The events are not only for this reader: they are pushed to the pages of
    /// all the campaign's readers on the receiving silo.
    /// </summary>
    [Alias("hear"), Idempotent, OneWay, AlwaysInterleave]
    Task OnGossipAsync(ImmutableArray<TallyEvent> events);

    /// <summary>
    /// Warns this reader's pages that certificates they admitted were also admitted by another reader.
    /// </summary>
    [Alias("hear-conflicts"), Idempotent, OneWay, AlwaysInterleave]
    Task OnConflictsAsync(ImmutableArray<ScanConflict> conflicts);

    /// <summary>
    /// Tells reader pages to reload their configuration. It notifies all of the campaign's readers on the silo that
    /// hosts this grain, not only this reader.
    /// </summary>
    [Alias("hear-configuration"), Idempotent, OneWay, AlwaysInterleave]
    Task OnConfigurationChangedAsync();

    /// <summary>
    /// Returns scan events from the cache of the silo that hosts this grain. It is a fallback for other silos that
    /// cannot read the scan log from the database.
    /// </summary>
    /// <param name="after">The log position after which to start.</param>
    /// <param name="limit">The maximum number of events.</param>
    [Alias("recall"), Idempotent, AlwaysInterleave]
    Task<EventPage> ReadCachedEventsAsync(long after, int limit);
}
