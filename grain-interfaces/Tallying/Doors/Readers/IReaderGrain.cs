namespace Actors.Tallying;

/// <summary>
/// A reader (scanner), keyed by its UUID. Its web page scans certificates, possibly offline, and uploads the scans to
/// this grain. Connected pages are notified of the scans of the campaign's other readers.
/// </summary>
/// <remarks>
/// Staff commands change individual settings instead of saving the whole reader, so concurrent commands do not
/// overwrite each other. They return null if the reader does not exist or its campaign is closed.
/// </remarks>
[Alias("actors.tallying.reader")]
public interface IReaderGrain : IWatchedGrain
{
    /// <summary>Returns the reader, or null if it does not exist.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<ReaderInfo?> GetAsync();

    /// <summary>Returns the reader with the end of its link, or null if it does not exist.</summary>
    /// <param name="mayUseCache">
    /// Whether the campaign's dates may be a few minutes old, which saves a query. A link is never reported as ended
    /// from such dates.
    /// </param>
    [Alias("get-access"), Idempotent, AlwaysInterleave]
    Task<ReaderAccess?> GetAccessAsync(bool mayUseCache);

    /// <summary>Creates the reader. A reader that already exists in the same campaign is left unchanged.</summary>
    [Alias("create"), Idempotent]
    Task<SaveReaderStatus> CreateAsync(ReaderInfo reader);

    /// <summary>Creates or updates the reader.</summary>
    [Alias("save"), Idempotent]
    Task<SaveReaderStatus> SaveAsync(ReaderInfo reader);

    /// <summary>Changes the given settings, and keeps the others.</summary>
    [Alias("update"), Idempotent]
    Task<ReaderInfo?> UpdateAsync(ReaderChange change);

    /// <summary>Moves the validity to the event's current dates. An expired reader stays expired.</summary>
    [Alias("move"), Idempotent]
    Task<ReaderInfo?> MoveAsync(EntryRulesHistory history);

    /// <summary>Makes the reader expire now. Does nothing if it has already expired.</summary>
    [Alias("end"), Idempotent]
    Task<ReaderInfo?> EndAsync();

    /// <summary>Makes an expired reader valid again, whether it was closed or its link ended by itself.</summary>
    [Alias("reopen"), Idempotent]
    Task<ReaderInfo?> ReopenAsync();

    /// <summary>Creates a new reader with the same settings, and then makes this reader expire.</summary>
    /// <returns>The new reader. A repeated call returns the same new reader, unless that one has expired too.</returns>
    [Alias("replace"), Idempotent]
    Task<ReaderInfo?> ReplaceAsync();

    /// <summary>
    /// Deletes the reader, or ends it and removes its name and gate. Does nothing to a reader of another campaign.
    /// </summary>
    [Alias("erase"), Idempotent]
    Task EraseAsync(string campaign, CampaignErasure erasure);

    /// <summary>
    /// Processes a batch of scans and returns once the decisions are durable. A scan that could not be decided in time
    /// has no <see cref="ScanResult.Summary"/>. A reader whose link has ended by itself can only upload the scans that
    /// it made before then.
    /// </summary>
    /// <param name="cancellationToken">
    /// The caller's deadline. It removes a waiting batch from the grain's queue, and stops a running one.
    /// </param>
    /// <exception cref="ArgumentException">The batch has more than 1,000 scans.</exception>
    [Alias("sync"), Idempotent]
    Task<SyncOutcome> SyncAsync(SyncScans command, CancellationToken cancellationToken);

    /// <summary>
    /// Notes that a reader that only verifies is online. It sends no scans, so retention would otherwise take its
    /// campaign for unused.
    /// </summary>
    [Alias("record-use"), Idempotent, AlwaysInterleave]
    Task RecordUseAsync();

    /// <summary>Deletes the warning that the reader scanned too fast. Further scans can raise a new one.</summary>
    [Alias("dismiss-speed-warning"), Idempotent]
    Task DismissSpeedWarningAsync();

    /// <summary>
    /// Receives the scans that a reader saw, on this silo or another. They are added to the cache that all of the
    /// campaign's grains on the receiving silo share, and wake the pushes to the campaign's pages.
    /// </summary>
    [Alias("hear"), Idempotent, OneWay, AlwaysInterleave]
    Task OnGossipAsync(ImmutableArray<TallyEvent> events);

    /// <summary>
    /// Warns this reader's pages that certificates they admitted were also admitted by another reader.
    /// </summary>
    [Alias("hear-conflicts"), Idempotent, OneWay, AlwaysInterleave]
    Task OnConflictsAsync(ImmutableArray<ScanConflict> conflicts);

    /// <summary>Tells this reader's pages to reload their configuration.</summary>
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
