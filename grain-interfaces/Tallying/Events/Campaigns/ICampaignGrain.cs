namespace Actors.Tallying;

/// <summary>
/// A campaign (an event), keyed by its slug. It groups certificates and readers and owns the signing keys. Unless
/// stated otherwise, a null result means that the campaign does not exist.
/// </summary>
[Alias("actors.tallying.campaign")]
public interface ICampaignGrain : IGrainWithStringKey
{
    /// <summary>Creates the campaign and its first signing key.</summary>
    /// <param name="requestId">The idempotency key: a random ID that the caller reuses when it retries.</param>
    /// <returns>The campaign, or null if another request has already created it.</returns>
    [Alias("create"), Idempotent]
    Task<CampaignInfo?> CreateAsync(Guid requestId, CampaignChange change);

    /// <summary>Updates the campaign. If it does not exist, creates it and its first signing key.</summary>
    [Alias("apply"), Idempotent]
    Task<CampaignInfo> ApplyAsync(CampaignChange change);

    /// <summary>Sets the maximum occupancy, which is displayed but not enforced. Null removes it.</summary>
    [Alias("capacity"), Idempotent]
    Task<CampaignInfo?> SetCapacityAsync(int? capacity);

    /// <summary>
    /// Updates the settings that apply to all of the campaign's readers: gate names and permissions. A property that is
    /// null keeps its current value.
    /// </summary>
    [Alias("configure"), Idempotent]
    Task<CampaignInfo?> ConfigureAsync(DoorSettings change);

    /// <summary>Returns the up-to-date numbers of check-ins and check-outs.</summary>
    [Alias("counters"), Idempotent, AlwaysInterleave]
    Task<CampaignCounters?> GetCountersAsync();

    /// <summary>
    /// Returns counters that include at least the scans up to a log position. Unlike <see cref="GetCountersAsync"/>, it
    /// usually needs no query, but may lack what other silos stored in the last two seconds.
    /// </summary>
    [Alias("recent-counters"), Idempotent, AlwaysInterleave]
    Task<CampaignCounters?> GetRecentCountersAsync(long position);

    /// <summary>Returns the campaign's settings and public keys.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<CampaignInfo?> GetAsync();

    /// <summary>
    /// Creates a new signing key. Older keys are kept, so that the certificates they signed stay valid. A campaign can
    /// have at most 16 keys.
    /// </summary>
    [Alias("rotate"), AtMostOnce]
    Task<RotateKeyOutcome> RotateKeyAsync();

    /// <summary>Signs payloads with the newest key (ES256, RFC 9053 §2.1).</summary>
    /// <returns>The text of each QR code: <c>AC1:</c> followed by the COSE_Sign1 message in Base45.</returns>
    [Alias("sign"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<string>?> SignAsync(ImmutableArray<ImmutableArray<byte>> payloads);

    /// <summary>
    /// Returns the campaign's 32-byte secret, which never changes and must never be sent to a client. Short codes and
    /// the access keys in QR code URLs are derived from it.
    /// </summary>
    [Alias("secret"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<byte>?> GetSecretAsync();

    /// <summary>Returns a page of the campaign's scan events, in the order in which they were stored.</summary>
    /// <param name="after">
    /// The cursor of the previous page, or 0 to start with the events of the last 24 hours.
    /// </param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    [Alias("events"), Idempotent, AlwaysInterleave]
    Task<EventPage?> ReadEventsAsync(long after, int limit);

    /// <summary>Returns a page of the campaign's conflicts (certificates admitted twice), oldest first.</summary>
    /// <param name="after">The cursor of the previous page, or 0 to start at the beginning.</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    [Alias("conflicts"), Idempotent, AlwaysInterleave]
    Task<ConflictPage?> ReadConflictsAsync(long after, int limit);

    /// <summary>Marks a conflict as resolved, unless it already is.</summary>
    /// <param name="eventId">The ID of the later of the two conflicting scans.</param>
    /// <returns>The conflict, or null if it does not exist.</returns>
    [Alias("resolve"), Idempotent, AlwaysInterleave]
    Task<ConflictInfo?> ResolveConflictAsync(Guid eventId);

    /// <summary>Returns a page of the campaign's certificates, ordered by their last change.</summary>
    /// <param name="after">The cursor of the previous page, or 0 to start at the beginning.</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    /// <param name="detailKeys">The metadata keys to include, or null for none.</param>
    [Alias("changes"), Idempotent, AlwaysInterleave]
    Task<ReaderCertificatePage?> ReadChangesAsync(long after, int limit, ImmutableArray<string>? detailKeys = null);

    /// <summary>
    /// Returns the certificates whose short code (printed for manual entry) equals <paramref name="code"/>. The code is
    /// a 40-bit hash, so several certificates can match in rare cases.
    /// </summary>
    [Alias("code"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<Guid>> FindByCodeAsync(string code);

    /// <summary>Returns up-to-date scan counts by answer, effect, reader and time interval.</summary>
    [Alias("statistics"), Idempotent, AlwaysInterleave]
    Task<CampaignStatistics?> GetStatisticsAsync();

    /// <summary>
    /// Reserves a place for an entry, if the zone has one left. The reservation lasts until the entry appears in the
    /// scan log, or for a few seconds. Concurrent scans therefore cannot take the same last place.
    /// </summary>
    /// <returns>The number of places that other attendees have taken or reserved.</returns>
    [Alias("reserve"), Idempotent, AlwaysInterleave]
    Task<long> ReservePlaceAsync(string zone, int capacity, Guid eventId);

    /// <summary>Archives the campaign, or takes it out of the archive.</summary>
    /// <returns>Null if the campaign does not exist.</returns>
    [Alias("set-archived"), Idempotent]
    Task<CampaignLifecycle?> SetArchivedAsync(bool isArchived);

    /// <summary>Keeps retention from anonymising anything before a time, and withdraws its warning.</summary>
    /// <returns>Null if the campaign does not exist.</returns>
    [Alias("postpone"), Idempotent]
    Task<CampaignLifecycle?> PostponeAsync(DateTimeOffset until);

    /// <summary>Warns staff that retention will anonymise the campaign, unless they have postponed that.</summary>
    /// <param name="anonymiseAt">The time of the anonymisation, or null to withdraw the warning.</param>
    [Alias("schedule"), Idempotent]
    Task ScheduleAsync(DateTimeOffset? anonymiseAt);

    /// <summary>Starts the anonymisation if the time that staff were warned of has come.</summary>
    [Alias("anonymise-if-due"), Idempotent]
    Task AnonymiseIfDueAsync();

    /// <summary>Requests an erasure and closes the campaign. The erasure continues in the background.</summary>
    /// <returns>Null if the campaign has never existed.</returns>
    [Alias("request-erasure"), Idempotent]
    Task<CampaignLifecycle?> RequestErasureAsync(CampaignErasure erasure);

    /// <summary>The first step of an erasure: makes all silos refuse writes to the campaign, even if it is unknown.</summary>
    /// <returns>The erasure to carry out. A deletion takes over from an anonymisation.</returns>
    [Alias("close"), Idempotent]
    Task<CampaignErasure> CloseAsync(CampaignErasure erasure);

    /// <summary>The last step of an erasure: erases the keys and the grain state.</summary>
    /// <returns>False if a deletion has taken over from this anonymisation.</returns>
    [Alias("complete-erasure"), Idempotent]
    Task<bool> CompleteErasureAsync(CampaignErasure erasure);
}
