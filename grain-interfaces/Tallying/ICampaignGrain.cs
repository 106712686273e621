namespace Actors.Tallying;

/// <summary>
/// A campaign (an event), keyed by its slug. It groups certificates and readers and owns the signing keys. Unless
/// stated otherwise, a null result means that the campaign does not exist.
/// </summary>
[Alias("actors.tallying.campaign")]
public interface ICampaignGrain : IGrainWithStringKey
{
    /// <summary>Creates the campaign with a first signing key, or renames it.</summary>
    [Alias("save"), Idempotent]
    Task<CampaignInfo> SaveAsync(string name);

    /// <summary>Sets the maximum number of attendees inside. Null removes the limit.</summary>
    [Alias("capacity"), Idempotent]
    Task<CampaignInfo?> SetCapacityAsync(int? capacity);

    /// <summary>Updates the door settings. Null properties keep their current values.</summary>
    [Alias("configure"), Idempotent]
    Task<CampaignInfo?> ConfigureAsync(DoorSettings change);

    /// <summary>Returns the occupancy counters after catching up with the log.</summary>
    [Alias("counters"), Idempotent, AlwaysInterleave]
    Task<CampaignCounters?> GetCountersAsync();

    /// <summary>Returns the campaign's settings and public keys.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<CampaignInfo?> GetAsync();

    /// <summary>
    /// Creates a new signing key. Older keys are kept so that their certificates stay valid, up to a limit of 16 keys.
    /// </summary>
    [Alias("rotate"), AtMostOnce]
    Task<RotateKeyOutcome> RotateKeyAsync();

    /// <summary>Signs a payload with the newest key (ES256, RFC 9053 §2.1).</summary>
    /// <returns>The text of the QR code: <c>AC1:</c> followed by the COSE_Sign1 message in Base45.</returns>
    [Alias("sign"), Idempotent, AlwaysInterleave]
    Task<string?> SignAsync(ImmutableArray<byte> payload);

    /// <summary>
    /// Returns the 32-byte secret from which the access keys and short codes of certificates are derived. The secret
    /// never changes and must never be sent to a client.
    /// </summary>
    [Alias("secret"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<byte>?> GetSecretAsync();

    /// <summary>Returns a page of the campaign's events, in log order.</summary>
    /// <param name="after">A log position, or 0 for recent events (by default the last 24 hours).</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    [Alias("events"), Idempotent, AlwaysInterleave]
    Task<EventPage?> ReadEventsAsync(long after, int limit);

    /// <summary>Returns a page of the campaign's conflicts, oldest first.</summary>
    /// <param name="after">A log position, or 0 to start at the beginning.</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    [Alias("conflicts"), Idempotent, AlwaysInterleave]
    Task<ConflictPage?> ReadConflictsAsync(long after, int limit);

    /// <summary>Marks a conflict as resolved, unless it already is.</summary>
    /// <param name="eventId">The later of the two conflicting scans.</param>
    /// <returns>The conflict, or null if it does not exist.</returns>
    [Alias("resolve"), Idempotent, AlwaysInterleave]
    Task<ConflictInfo?> ResolveConflictAsync(Guid eventId);

    /// <summary>Returns a page of the campaign's certificates, ordered by their last change.</summary>
    /// <param name="after">The cursor of the previous page, or 0 to start at the beginning.</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    [Alias("changes"), Idempotent, AlwaysInterleave]
    Task<CertificateChanges?> ReadChangesAsync(long after, int limit);

    /// <summary>
    /// Returns the certificates with a short code. There is more than one only if their 40-bit hashes collide.
    /// </summary>
    [Alias("code"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<Guid>> FindByCodeAsync(string code);

    /// <summary>Returns the scan statistics after catching up with the log.</summary>
    [Alias("statistics"), Idempotent, AlwaysInterleave]
    Task<CampaignStatistics?> GetStatisticsAsync();
}

/// <summary>A page of a campaign's conflicts, oldest first.</summary>
/// <param name="Cursor">The cursor with which to request the next page.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-page")]
public sealed record ConflictPage(long Cursor, bool More, ImmutableArray<ConflictInfo> Conflicts);

/// <summary>Two scans that both admitted the same certificate, typically because a reader was offline.</summary>
/// <param name="Later">The duplicate scan. Its event ID identifies the conflict.</param>
/// <param name="ResolvedAt">When the conflict was marked as resolved, or null if it is open.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-info")]
public sealed record ConflictInfo(Guid CertificateId, FirstScan First, FirstScan Later, DateTimeOffset? ResolvedAt);

/// <summary>The result of rotating a campaign's signing key.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.rotate-key-outcome")]
public sealed record RotateKeyOutcome(RotateKeyStatus Status, CampaignInfo? Campaign);

/// <summary>Indicates whether a signing key was created, or why not.</summary>
[GenerateSerializer, Alias("actors.tallying.rotate-key-status")]
public enum RotateKeyStatus
{
    Rotated,
    UnknownCampaign,

    /// <summary>The campaign already has 16 keys. Dropping one would invalidate the certificates it signed.</summary>
    TooManyKeys,
}

/// <summary>A campaign's settings and public keys. It contains no secrets.</summary>
/// <param name="Keys">The public signing keys, oldest first. There are at most 16.</param>
/// <param name="Capacity">The maximum number of attendees inside, or null for no limit.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-info")]
public sealed record CampaignInfo(
    string Slug,
    string Name,
    ImmutableArray<SigningKeyInfo> Keys,
    int? Capacity = null,
    DoorSettings? Doors = null
);

/// <summary>A campaign's gates and the upper limit of its readers' permissions. Null means not set.</summary>
/// <param name="Gates">The gate names to suggest when a reader is configured.</param>
/// <param name="ReadableMetadata">The metadata keys that readers may read.</param>
/// <param name="OfflineRoster">Whether readers may download certificate data in advance for offline use.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.door-settings")]
public sealed record DoorSettings(string[]? Gates, string[]? ReadableMetadata, bool? OfflineRoster);

/// <summary>A public signing key (P-256, ES256).</summary>
/// <param name="KeyId">The first 8 bytes of the SHA-256 hash of the SubjectPublicKeyInfo, in base64url.</param>
/// <param name="X">The x coordinate, in base64url (RFC 7518 §6.2.1.2).</param>
/// <param name="Y">The y coordinate, in base64url.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.signing-key-info")]
public sealed record SigningKeyInfo(string KeyId, string X, string Y, DateTimeOffset CreatedAt);

/// <summary>A campaign's occupancy counters, computed from its log.</summary>
/// <param name="Cursor">The log position up to which events are counted.</param>
/// <param name="Entries">The number of check-ins, one per visit, excluding those that were undone.</param>
/// <param name="Exits">The number of check-outs, excluding those that were undone.</param>
/// <param name="Capacity">The maximum number of attendees inside, or null for no limit.</param>
/// <param name="Gates">The counts per gate, for at most 256 gates.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-counters")]
public sealed record CampaignCounters(
    long Cursor,
    DateTimeOffset CountedAt,
    long Entries,
    long Exits,
    int? Capacity,
    ImmutableArray<GateCount> Gates
)
{
    public long Inside => Entries - Exits;

    /// <summary>Whether the campaign has a capacity and has reached it.</summary>
    public bool IsFull => Inside >= Capacity;

    /// <summary>Compares the displayed values, ignoring <see cref="Cursor"/> and <see cref="CountedAt"/>.</summary>
    public bool HasSameValues(CampaignCounters? other) =>
        other is not null
        && Entries == other.Entries
        && Exits == other.Exits
        && Capacity == other.Capacity
        && Gates.SequenceEqual(other.Gates);
}

/// <summary>A campaign's scan statistics.</summary>
/// <param name="Cursor">The log position up to which events are counted.</param>
/// <param name="Seen">The number of entry scans, whatever their outcome.</param>
/// <param name="Reordered">How often a scan that arrived late displaced the first scan.</param>
/// <param name="Outcomes">The number of scans per outcome.</param>
/// <param name="Readers">The counts per reader, for at most 1,000 readers.</param>
/// <param name="Hours">The counts per hour of receipt, for the last 168 hours that had a scan.</param>
/// <param name="Quarters">The counts per 15 minutes of corrected time, for the last 672 intervals with events.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-statistics")]
public sealed record CampaignStatistics(
    long Cursor,
    long Seen,
    long Reordered,
    ImmutableArray<OutcomeCount> Outcomes,
    ImmutableArray<ReaderCount> Readers,
    ImmutableArray<HourCount> Hours,
    CampaignCounters Counters,
    ImmutableArray<QuarterCount> Quarters
);

/// <summary>The number of check-ins and check-outs at a gate.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.gate-count")]
public sealed record GateCount(string Gate, long Entries, long Exits);

/// <summary>The scan counts of a 15-minute interval.</summary>
/// <param name="Start">The start of the interval, in UTC.</param>
/// <param name="Seen">The number of entry scans, whatever their outcome.</param>
/// <param name="Entries">The check-ins in the interval, minus the check-ins undone in it.</param>
/// <param name="Exits">The check-outs in the interval, minus the check-outs undone in it.</param>
/// <param name="Refused">The number of rejected scans.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.quarter-count")]
public sealed record QuarterCount(DateTimeOffset Start, long Seen, long Entries, long Exits, long Refused);

/// <summary>The number of scans with one outcome.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.outcome-count")]
public sealed record OutcomeCount(ScanOutcome Outcome, long Count);

/// <summary>The scan counts of one reader.</summary>
/// <param name="Seen">The number of entry scans, whatever their outcome.</param>
/// <param name="First">The number of scans that checked an attendee in.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-count")]
public sealed record ReaderCount(
    Guid ReaderId,
    string ReaderName,
    long Seen,
    long First,
    DateTimeOffset LastReceivedAt
);

/// <summary>The scan counts of one hour.</summary>
/// <param name="Start">The start of the hour, in UTC.</param>
/// <param name="Seen">The number of entry scans, whatever their outcome.</param>
/// <param name="First">The number of scans that checked an attendee in.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.hour-count")]
public sealed record HourCount(DateTimeOffset Start, long Seen, long First);
