using System.Text.Json.Serialization;

namespace Actors.Tallying;

/// <summary>A reader: a page, opened by its uuid, that scans certificates, perhaps offline, and hands in what it saw. Its pages hear what other readers see.</summary>
[Alias("actors.tallying.reader")]
public interface IReaderGrain : IWatchedGrain
{
    /// <summary>Creates or updates the reader.</summary>
    [Alias("save")]
    Task<SaveReaderStatus> SaveAsync(ReaderInfo reader);

    /// <summary>The reader, or null when it was never created.</summary>
    [Alias("get"), AlwaysInterleave]
    Task<ReaderInfo?> GetAsync();

    /// <summary>Takes scans, has each decided, and answers once the decisions are durable; what nobody could decide is "unconfirmed". Any call can be repeated.</summary>
    [Alias("sync")]
    Task<SyncOutcome> SyncAsync(SyncScans command);

    [Alias("hear"), OneWay, AlwaysInterleave]
    Task OnGossipAsync(ImmutableArray<TallyEvent> events);

    /// <summary>Takes scans of this reader that another reader's scan met.</summary>
    [Alias("hear-conflicts"), OneWay, AlwaysInterleave]
    Task OnConflictsAsync(ImmutableArray<ScanConflict> conflicts);

    /// <summary>Keys or revocations of the campaign changed: all pages of this process are told.</summary>
    [Alias("hear-configuration"), OneWay, AlwaysInterleave]
    Task OnConfigurationChangedAsync();

    /// <summary>What the readers of this process know of the log, for one that came up without it.</summary>
    /// <param name="limit">Events at most.</param>
    [Alias("recall"), AlwaysInterleave]
    Task<EventPage> RecallAsync(long after, int limit);
}

/// <summary>A reader, as it is saved and as the staff and its own page see it.</summary>
/// <param name="Campaign">Slug of its campaign; an existing reader keeps its own.</param>
/// <param name="Name">Its name, as shown to other readers; 1 to 200 characters.</param>
/// <param name="ReadableMetadata">Metadata keys it may read; 64 at most.</param>
/// <param name="OfflineRoster">Whether it may hold the certificates' data before scanning them.</param>
/// <param name="ValidityStart">Not usable before.</param>
/// <param name="ValidityEnd">Not usable from then on.</param>
/// <param name="Gate">The gate that it belongs to, 1 to 100 characters, or null.</param>
/// <param name="Id">Its uuid, which its grain fills in.</param>
/// <param name="FollowsCampaign">Whether it sees all that the campaign's <see cref="DoorSettings"/> allow, in place of rights of its own.</param>
/// <param name="PastDirections">
/// Its earlier directions, the oldest first; set by its grain. Null if it was last saved by a version that did not
/// enforce directions.
/// </param>
/// <param name="CreatedAt">No scan counts earlier; set by its grain. Null for readers of older versions.</param>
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

/// <summary>What a reader's scans are. Numbers are stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.tallying.reader-direction")]
public enum ReaderDirection
{
    Entry = 0,
    Exit = 1,
    Both = 2,
}

/// <summary>How saving a reader ended.</summary>
[GenerateSerializer, Alias("actors.tallying.save-reader-status")]
public enum SaveReaderStatus
{
    Saved,
    UnknownCampaign,

    /// <summary>The uuid belongs to a reader of another campaign.</summary>
    OtherCampaign,
}

/// <summary>Whether a reader may be used now.</summary>
[GenerateSerializer, Alias("actors.tallying.reader-status")]
public enum ReaderStatus
{
    Usable,
    Unknown,
    NotTallying,
    Expired,

    /// <summary>Its validity has not begun.</summary>
    Early,
}

/// <summary>Scans that a page hands in.</summary>
/// <param name="Events">1,000 at most; the front splits larger posts.</param>
/// <param name="ReaderNow">The page's clock at sending, when it told.</param>
/// <param name="More">Whether another call follows that is part of the same synchronisation.</param>
/// <param name="List">What the page asks for in the same breath, or null.</param>
/// <param name="Unsent">How many scans the page holds beside these, when it told.</param>
/// <param name="Relayed">Whether another reader's phone brings them: that says nothing of this reader's page, or of what it still holds.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sync-scans")]
public sealed record SyncScans(
    ImmutableArray<ScanReport> Events,
    DateTimeOffset? ReaderNow,
    bool More = false,
    ListEvents? List = null,
    int? Unsent = null,
    bool Relayed = false
);

/// <summary>Asks for events of the whole campaign after a place in its log, in order.</summary>
/// <param name="After">A cursor, 0 for the last 24 hours.</param>
/// <param name="Limit">1 to 1,000.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.list-events")]
public sealed record ListEvents(long After, int Limit);

/// <summary>One scan as the page recorded it.</summary>
/// <param name="EventId">The event's uuid, made by the page.</param>
/// <param name="Offline">Whether the page said that it answered by itself, without the server.</param>
/// <param name="Type">Seen, exit, undo, resolve or refused.</param>
/// <param name="RelatedEventId">Of an undo, the scan of this reader that is taken back; of a resolve, the scan that is dealt with.</param>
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

/// <summary>How a sync ended.</summary>
/// <param name="Results">One per event, in the order sent.</param>
/// <param name="Counters">Who is inside, as the reader's silo last heard; null when it did not yet.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sync-outcome")]
public sealed record SyncOutcome(
    ReaderStatus Status,
    ImmutableArray<ScanResult> Results,
    CampaignCounters? Counters = null,
    EventPage? Events = null
);

/// <summary>The answer to one scan.</summary>
/// <param name="Outcome">The decision, or <see cref="ScanOutcome.Unconfirmed"/>: keep it and ask again.</param>
/// <param name="First">The scan that counts as the first of this stay, when there is one.</param>
/// <param name="Returning">Whether it lets in somebody who had left.</param>
/// <param name="WrongDirection">Whether it was refused because the reader's direction did not allow it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-result")]
public sealed record ScanResult(
    Guid EventId,
    ScanOutcome Outcome,
    FirstScan? First,
    bool Returning = false,
    bool WrongDirection = false
);

/// <summary>A scan that met one of another reader, made while one of the two was offline.</summary>
/// <param name="First">The scan that counts as the first: the other reader's, or this one.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-conflict")]
public sealed record ScanConflict(Guid EventId, Guid CertificateId, FirstScan First);

/// <summary>Scans that readers of the campaign saw.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.events-push")]
public sealed record EventsPush(ImmutableArray<TallyEvent> Events, bool More = false) : Push;

/// <summary>A scan of this reader and one of another reader, made while one was offline, are of the same certificate.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-push")]
public sealed record ConflictPush(ScanConflict Conflict) : Push;

/// <summary>Who is inside changed.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.counters-push")]
public sealed record CountersPush(CampaignCounters Counters) : Push;

/// <summary>The reader, its campaign's keys or revocations changed: the page fetches them again.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.configuration-push")]
public sealed record ConfigurationPush : Push;

/// <summary>
/// In which processes a campaign's readers are, so that they can tell each other what they see. Kept in memory only, since every
/// process says so again and again; its key is the campaign's.
/// </summary>
[Alias("actors.tallying.reader-directory")]
public interface IReaderDirectoryGrain : IGrainWithStringKey
{
    /// <summary>Takes the readers of one process, for a few seconds, and answers with everybody's.</summary>
    [Alias("report"), AlwaysInterleave]
    Task<ImmutableArray<ReaderNode>> ReportAsync(ReaderReport report);

    /// <summary>Has all processes tell their readers' pages that keys or revocations of the campaign changed.</summary>
    [Alias("tell-configuration"), OneWay, AlwaysInterleave]
    Task NotifyConfigurationAsync();

    /// <summary>When each reader was last seen, as far as the processes have told since this grain is in memory.</summary>
    [Alias("contacts"), AlwaysInterleave]
    Task<ImmutableArray<ReaderContact>> ReadContactsAsync();
}

/// <summary>What a process says of a campaign's readers in it.</summary>
/// <param name="Readers">Some of them, by which it is reached; none when the last one left.</param>
/// <param name="Contacts">When the pages of its readers were last seen.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-report")]
public sealed record ReaderReport(Guid Node, ImmutableArray<Guid> Readers, ImmutableArray<ReaderContact> Contacts);

/// <summary>A sign of life of a reader's page: connected, or synchronising.</summary>
/// <param name="Unsent">How many scans it still held after its last synchronisation, when it told.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-contact")]
public sealed record ReaderContact(Guid Reader, string Name, DateTimeOffset At, int? Unsent = null);

/// <summary>A process with readers of a campaign.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-node")]
public sealed record ReaderNode(Guid Node, ImmutableArray<Guid> Readers);
