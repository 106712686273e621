using System.Text.Json.Serialization;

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

    /// <summary>Receives events that another silo gossips to this grain's silo.</summary>
    [Alias("hear"), Idempotent, OneWay, AlwaysInterleave]
    Task OnGossipAsync(ImmutableArray<TallyEvent> events);

    /// <summary>Notifies this reader's pages of scans that conflict with those of another reader.</summary>
    [Alias("hear-conflicts"), Idempotent, OneWay, AlwaysInterleave]
    Task OnConflictsAsync(ImmutableArray<ScanConflict> conflicts);

    /// <summary>
    /// Notifies the pages of all the campaign's readers on this silo that its keys, settings or revocations changed.
    /// </summary>
    [Alias("hear-configuration"), Idempotent, OneWay, AlwaysInterleave]
    Task OnConfigurationChangedAsync();

    /// <summary>Returns events from this silo's cache. Another silo calls this when it cannot read the log.</summary>
    /// <param name="after">The log position after which to start.</param>
    /// <param name="limit">The maximum number of events.</param>
    [Alias("recall"), Idempotent, AlwaysInterleave]
    Task<EventPage> ReadCachedEventsAsync(long after, int limit);
}

/// <summary>The settings of a reader. This record is also the reader grain's stored state.</summary>
/// <param name="Campaign">The campaign's slug. An existing reader cannot move to another campaign.</param>
/// <param name="Name">The name shown to other readers, 1 to 200 characters.</param>
/// <param name="ReadableMetadata">The metadata keys that the reader may read, at most 64.</param>
/// <param name="Tally">Whether the reader may record scans. If false, it can only verify certificates.</param>
/// <param name="OfflineRoster">Whether the reader may download certificate data in advance for offline use.</param>
/// <param name="ValidityStart">The inclusive start of the validity period, or null for no limit.</param>
/// <param name="ValidityEnd">The exclusive end of the validity period, or null for no limit.</param>
/// <param name="Gate">The name of the reader's gate, 1 to 100 characters, or null.</param>
/// <param name="Id">The reader's UUID. Set by the grain.</param>
/// <param name="FollowsCampaign">
/// Whether the reader inherits its permissions from the campaign's <see cref="DoorSettings"/> instead of using its own.
/// </param>
/// <param name="PastDirections">
/// The reader's earlier directions, oldest first. Set by the grain. Null if the reader was last saved by a version that
/// did not enforce directions.
/// </param>
/// <param name="CreatedAt">
/// The creation time, which is the lower bound for corrected scan times. Set by the grain. Null for readers that an
/// older version created.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-info")]
public sealed record ReaderInfo(
    string Campaign,
    string Name,
    ImmutableArray<string> ReadableMetadata,
    bool Tally,
    bool OfflineRoster,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    string? Gate = null,
    ReaderDirection Direction = ReaderDirection.Entry,
    [property: JsonIgnore] Guid Id = default,
    bool FollowsCampaign = false,
    PastDirection[]? PastDirections = null,
    DateTimeOffset? CreatedAt = null
);

/// <summary>A direction that a reader had before it was changed.</summary>
/// <param name="Until">The time of the change.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.past-direction")]
public sealed record PastDirection(ReaderDirection Direction, DateTimeOffset Until);

/// <summary>
/// Specifies whether a reader records entries, exits or both. The values are stored, so do not renumber them.
/// </summary>
[GenerateSerializer, Alias("actors.tallying.reader-direction")]
public enum ReaderDirection
{
    Entry = 0,
    Exit = 1,
    Both = 2,
}

/// <summary>Indicates whether a reader was saved, or why it was rejected.</summary>
[GenerateSerializer, Alias("actors.tallying.save-reader-status")]
public enum SaveReaderStatus
{
    Saved,
    UnknownCampaign,

    /// <summary>The UUID belongs to a reader of another campaign.</summary>
    OtherCampaign,
}

/// <summary>Indicates whether a reader may be used now, or why not.</summary>
[GenerateSerializer, Alias("actors.tallying.reader-status")]
public enum ReaderStatus
{
    Usable,
    Unknown,

    /// <summary>The reader may verify certificates but not record scans.</summary>
    NotTallying,
    Expired,

    /// <summary>The reader is not valid yet.</summary>
    Early,
}

/// <summary>A batch of scans that a reader page uploads.</summary>
/// <param name="Events">At most 1,000 scans. The API process splits larger requests.</param>
/// <param name="ReaderNow">The reader's clock when it sent the request, or null if not reported.</param>
/// <param name="More">Whether another batch of the same sync follows.</param>
/// <param name="List">An optional query for events to return with the results.</param>
/// <param name="Unsent">The number of other scans that the page has yet to upload, or null if not reported.</param>
/// <param name="Relayed">
/// Whether another reader's phone relayed the scans. A relayed batch does not update this reader's last contact or last
/// sync.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sync-scans")]
public sealed record SyncScans(
    ImmutableArray<ScanReport> Events,
    DateTimeOffset? ReaderNow,
    bool More = false,
    ListEvents? List = null,
    int? Unsent = null,
    bool Relayed = false
);

/// <summary>A query for the campaign's events after a log position, in log order.</summary>
/// <param name="After">A cursor, or 0 for recent events (by default the last 24 hours).</param>
/// <param name="Limit">The page size, 1 to 1,000.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.list-events")]
public sealed record ListEvents(long After, int Limit);

/// <summary>A scan as the reader page recorded it, before time correction.</summary>
/// <param name="EventId">The event's UUID, generated by the reader page. It is the idempotency key.</param>
/// <param name="Offline">Whether the reader page decided the scan locally, without a response from the API.</param>
/// <param name="Type">Seen, Exit, Undo, Resolve or Refused.</param>
/// <param name="RelatedEventId">
/// For an undo, the scan to cancel, which must be from the same reader. For a resolve, the conflicting scan.
/// </param>
/// <param name="Problem">For a refused scan, the reason why the reader page rejected the code.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-report")]
public sealed record ScanReport(
    Guid EventId,
    Guid CertificateId,
    DateTimeOffset ReaderTime,
    bool Offline = false,
    TallyEventType Type = TallyEventType.Seen,
    Guid? RelatedEventId = null,
    ScanOutcome Problem = ScanOutcome.Unconfirmed
);

/// <summary>The result of uploading a batch of scans.</summary>
/// <param name="Results">One result per scan, in request order. Empty if the reader is not usable.</param>
/// <param name="Counters">The occupancy counters cached on the reader's silo, or null if not loaded yet.</param>
/// <param name="Events">The events requested by <see cref="SyncScans.List"/>, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sync-outcome")]
public sealed record SyncOutcome(
    ReaderStatus Status,
    ImmutableArray<ScanResult> Results,
    CampaignCounters? Counters = null,
    EventPage? Events = null
);

/// <summary>The result of one uploaded scan.</summary>
/// <param name="Outcome">
/// The outcome. If it is <see cref="ScanOutcome.Unconfirmed"/>, the client must keep the scan and retry.
/// </param>
/// <param name="First">The first scan of the visit, or null if there is none.</param>
/// <param name="Returning">Whether the scan readmits an attendee who had checked out.</param>
/// <param name="WrongDirection">Whether the scan was rejected because of the reader's direction.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-result")]
public sealed record ScanResult(
    Guid EventId,
    ScanOutcome Outcome,
    FirstScan? First,
    bool Returning = false,
    bool WrongDirection = false
);

/// <summary>A scan of a certificate that another reader also admitted, while one of the two was offline.</summary>
/// <param name="EventId">The scan of the reader that is being notified.</param>
/// <param name="First">The scan that counts as the first, which can be from either reader.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-conflict")]
public sealed record ScanConflict(Guid EventId, Guid CertificateId, FirstScan First);

/// <summary>Notifies reader pages of new events in the campaign.</summary>
/// <param name="More">Whether there were too many events to push, so that the page must query for them.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.events-push")]
public sealed record EventsPush(ImmutableArray<TallyEvent> Events, bool More = false) : Push;

/// <summary>Notifies a reader's pages that one of its scans conflicts with a scan of another reader.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-push")]
public sealed record ConflictPush(ScanConflict Conflict) : Push;

/// <summary>Notifies reader pages that the occupancy counters changed.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.counters-push")]
public sealed record CountersPush(CampaignCounters Counters) : Push;

/// <summary>
/// Notifies reader pages that they must reload their configuration, because the reader or its campaign's keys, settings
/// or revocations changed.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.configuration-push")]
public sealed record ConfigurationPush : Push;

/// <summary>
/// Tracks which silos host a campaign's readers, so that the silos can gossip events to each other. The key is the
/// campaign's slug. The list is kept in memory only, because every silo reports every few seconds.
/// </summary>
[Alias("actors.tallying.reader-directory")]
public interface IReaderDirectoryGrain : IGrainWithStringKey
{
    /// <summary>Renews the lease of one silo's readers and returns all silos that have a current lease.</summary>
    [Alias("report"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderNode>> ReportAsync(ReaderReport report);

    /// <summary>
    /// Notifies the reader pages on all silos that the campaign's keys, settings or revocations changed.
    /// </summary>
    [Alias("tell-configuration"), Idempotent, OneWay, AlwaysInterleave]
    Task NotifyConfigurationAsync();

    /// <summary>Returns each reader's last contact, as reported since this grain was activated.</summary>
    [Alias("contacts"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderContact>> ReadContactsAsync();
}

/// <summary>A silo's periodic report on the campaign's readers that it hosts.</summary>
/// <param name="Node">A random ID that identifies the silo until it restarts.</param>
/// <param name="Readers">A few reader grains through which the silo can be reached. Empty if it hosts none.</param>
/// <param name="Contacts">The last contact with each of the silo's readers.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-report")]
public sealed record ReaderReport(Guid Node, ImmutableArray<Guid> Readers, ImmutableArray<ReaderContact> Contacts);

/// <summary>The last time that a reader's page was connected or uploaded scans.</summary>
/// <param name="Unsent">The number of scans still to be uploaded after the last sync, or null if not reported.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-contact")]
public sealed record ReaderContact(Guid Reader, string Name, DateTimeOffset At, int? Unsent = null);

/// <summary>A silo that hosts readers of a campaign, and a few reader grains through which it can be reached.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-node")]
public sealed record ReaderNode(Guid Node, ImmutableArray<Guid> Readers);
