namespace Actors.Tallying;

/// <summary>A campaign: the name that groups certificates and readers, and its signing keys. Where null may be answered, there is no such campaign.</summary>
[Alias("actors.tallying.campaign")]
public interface ICampaignGrain : IGrainWithStringKey
{
    /// <summary>Creates the campaign with a first signing key, or renames it.</summary>
    [Alias("save")]
    Task<CampaignInfo> SaveAsync(string name);

    /// <summary>Says how many may be inside at most, or with null that nobody counts.</summary>
    [Alias("capacity")]
    Task<CampaignInfo?> SetCapacityAsync(int? capacity);

    /// <summary>Changes the settings that are not null.</summary>
    [Alias("configure")]
    Task<CampaignInfo?> ConfigureAsync(DoorSettings change);

    /// <summary>Who is inside, by the log as it is now.</summary>
    [Alias("counters"), AlwaysInterleave]
    Task<CampaignCounters?> GetCountersAsync();

    [Alias("get"), AlwaysInterleave]
    Task<CampaignInfo?> GetAsync();

    /// <summary>Makes a new signing key; certificates signed by older keys stay valid, so there is room for 16 only.</summary>
    [Alias("rotate"), AtMostOnce]
    Task<RotateKeyOutcome> RotateKeyAsync();

    /// <summary>Signs with the newest key (ES256, RFC 9053 §2.1): the text of a QR code, <c>AC1:</c> and base45 of the COSE_Sign1.</summary>
    [Alias("sign"), AlwaysInterleave]
    Task<string?> SignAsync(ImmutableArray<byte> payload);

    /// <summary>
    /// 32 bytes by which servers make the keys and the short codes of certificates. The same for as long as the campaign
    /// lives; never told to a client.
    /// </summary>
    [Alias("secret"), AlwaysInterleave]
    Task<ImmutableArray<byte>?> GetSecretAsync();

    /// <summary>Events of the campaign after a position, in order.</summary>
    /// <param name="after">A position, 0 for the last 24 hours.</param>
    /// <param name="limit">1 to 1,000.</param>
    [Alias("events"), AlwaysInterleave]
    Task<EventPage?> ReadEventsAsync(long after, int limit);

    /// <summary>Conflicts in the order in which they arose.</summary>
    /// <param name="after">A position, 0 for the beginning.</param>
    /// <param name="limit">1 to 1,000.</param>
    [Alias("conflicts"), AlwaysInterleave]
    Task<ConflictPage?> ReadConflictsAsync(long after, int limit);

    /// <summary>Marks the conflict of this later scan as dealt with, once; null when there is no such conflict.</summary>
    [Alias("resolve"), AlwaysInterleave]
    Task<ConflictInfo?> ResolveConflictAsync(Guid eventId);

    /// <summary>Certificates of the campaign in the order of their last change.</summary>
    /// <param name="after">A cursor of an earlier page, 0 for the beginning.</param>
    /// <param name="limit">1 to 1,000.</param>
    [Alias("changes"), AlwaysInterleave]
    Task<CertificateChanges?> ReadChangesAsync(long after, int limit);

    /// <summary>Certificates with this short code: one, none, or by an accident of 40 bits more.</summary>
    [Alias("code"), AlwaysInterleave]
    Task<ImmutableArray<Guid>> FindByCodeAsync(string code);

    /// <summary>What was scanned so far.</summary>
    [Alias("statistics"), AlwaysInterleave]
    Task<CampaignStatistics?> GetStatisticsAsync();
}

/// <summary>Conflicts of a campaign, in order.</summary>
/// <param name="Cursor">Asks for what comes after this page.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-page")]
public sealed record ConflictPage(long Cursor, bool More, ImmutableArray<ConflictInfo> Conflicts);

/// <summary>Two scans that both let the bearer of a certificate in.</summary>
/// <param name="Later">The scan that does not count; its event names the conflict.</param>
/// <param name="ResolvedAt">When it was marked as dealt with, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-info")]
public sealed record ConflictInfo(Guid CertificateId, FirstScan First, FirstScan Later, DateTimeOffset? ResolvedAt);

/// <summary>How making a signing key ended.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.rotate-key-outcome")]
public sealed record RotateKeyOutcome(RotateKeyStatus Status, CampaignInfo? Campaign);

/// <summary>The ways in which making a signing key can end.</summary>
[GenerateSerializer, Alias("actors.tallying.rotate-key-status")]
public enum RotateKeyStatus
{
    Rotated,
    UnknownCampaign,

    /// <summary>It has 16 keys, and dropping one would invalidate what it signed.</summary>
    TooManyKeys,
}

/// <summary>What anyone may know of a campaign.</summary>
/// <param name="Keys">Its public signing keys, the newest last; 16 at most.</param>
/// <param name="Capacity">How many may be inside at most, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-info")]
public sealed record CampaignInfo(
    string Slug,
    string Name,
    ImmutableArray<SigningKeyInfo> Keys,
    int? Capacity = null,
    DoorSettings? Doors = null
);

/// <summary>A campaign's gates, and the most that its readers may see. Null is what nobody has set.</summary>
/// <param name="Gates">The names that are offered for readers.</param>
/// <param name="ReadableMetadata">Metadata keys that readers may read.</param>
/// <param name="OfflineRoster">Whether readers may hold the certificates' data before scanning them.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.door-settings")]
public sealed record DoorSettings(string[]? Gates, string[]? ReadableMetadata, bool? OfflineRoster);

/// <summary>A public signing key (P-256, ES256).</summary>
/// <param name="KeyId">First 8 bytes of SHA-256 of the SubjectPublicKeyInfo, base64url.</param>
/// <param name="X">x coordinate, base64url (RFC 7518 §6.2.1.2).</param>
/// <param name="Y">y coordinate, base64url.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.signing-key-info")]
public sealed record SigningKeyInfo(string KeyId, string X, string Y, DateTimeOffset CreatedAt);

/// <summary>Who is inside, counted from the campaign's log.</summary>
/// <param name="Entries">Certificates that were let in, each once per stay; entries taken back are not in it.</param>
/// <param name="Exits">Visits that ended by an exit; exits taken back are not in it.</param>
/// <param name="Capacity">How many may be inside at most, or null when nobody said.</param>
/// <param name="Gates">By gate, 256 at most.</param>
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

    /// <summary>Whether no more may be let in.</summary>
    public bool IsFull => Inside >= Capacity;

    /// <summary>Whether a page would show the same numbers.</summary>
    public bool ShowsSame(CampaignCounters? other) =>
        other is not null
        && Entries == other.Entries
        && Exits == other.Exits
        && Capacity == other.Capacity
        && Gates.SequenceEqual(other.Gates);
}

/// <summary>What was scanned in a campaign so far.</summary>
/// <param name="Reordered">How often an earlier scan took the place of the first.</param>
/// <param name="Outcomes">Scans by outcome; scans that were first are as many as certificates seen.</param>
/// <param name="Readers">By reader, 1,000 at most.</param>
/// <param name="Hours">By hour of reception, the last 168 hours in which there was a scan.</param>
/// <param name="Quarters">By quarter of an hour of the corrected time, the last 672 in which something happened.</param>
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

/// <summary>What passed a gate.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.gate-count")]
public sealed record GateCount(string Gate, long Entries, long Exits);

/// <summary>What happened in a quarter of an hour.</summary>
/// <param name="Start">When it began, UTC.</param>
/// <param name="Seen">All scans.</param>
/// <param name="Entries">Entries, less those taken back in it.</param>
/// <param name="Exits">Exits, less those taken back in it.</param>
/// <param name="Refused">Scans and codes that were refused.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.quarter-count")]
public sealed record QuarterCount(DateTimeOffset Start, long Seen, long Entries, long Exits, long Refused);

/// <summary>Scans of one outcome.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.outcome-count")]
public sealed record OutcomeCount(ScanOutcome Outcome, long Count);

/// <summary>Scans of one reader.</summary>
/// <param name="First">Those that were the first.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-count")]
public sealed record ReaderCount(
    Guid ReaderId,
    string ReaderName,
    long Seen,
    long First,
    DateTimeOffset LastReceivedAt
);

/// <summary>Scans of one hour.</summary>
/// <param name="Start">When it began, UTC.</param>
/// <param name="First">Those that were the first.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.hour-count")]
public sealed record HourCount(DateTimeOffset Start, long Seen, long First);
