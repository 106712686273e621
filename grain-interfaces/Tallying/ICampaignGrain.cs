namespace Actors.Tallying;

/// <summary>
/// A campaign (an event), keyed by its slug. It groups certificates and readers and owns the signing keys. Unless
/// stated otherwise, a null result means that the campaign does not exist.
/// </summary>
[Alias("actors.tallying.campaign")]
public interface ICampaignGrain : IGrainWithStringKey
{
    /// <summary>Renames the campaign. If it does not exist, creates it and its first signing key.</summary>
    [Alias("save"), Idempotent]
    Task<CampaignInfo> SaveAsync(string name);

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

    /// <summary>Returns the campaign's settings and public keys.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<CampaignInfo?> GetAsync();

    /// <summary>
    /// Creates a new signing key. Older keys are kept, so that the certificates they signed stay valid. A campaign can
    /// have at most 16 keys.
    /// </summary>
    [Alias("rotate"), AtMostOnce]
    Task<RotateKeyOutcome> RotateKeyAsync();

    /// <summary>Signs a payload with the newest key (ES256, RFC 9053 §2.1).</summary>
    /// <returns>The text of the QR code: <c>AC1:</c> followed by the COSE_Sign1 message in Base45.</returns>
    [Alias("sign"), Idempotent, AlwaysInterleave]
    Task<string?> SignAsync(ImmutableArray<byte> payload);

    /// <summary>
    /// Returns the campaign's 32-byte secret, which never changes and must never be sent to a client. Short codes and
    /// the access keys in QR code URLs are derived from it.
    /// </summary>
    [Alias("secret"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<byte>?> GetSecretAsync();

    /// <summary>Returns a page of the campaign's scan events, in the order in which they were stored.</summary>
    /// <param name="after">
    /// The cursor of the previous page, or 0 to start with recent events (by default, those of the last 24 hours).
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
    [Alias("changes"), Idempotent, AlwaysInterleave]
    Task<CertificateChanges?> ReadChangesAsync(long after, int limit);

    /// <summary>
    /// Returns the certificates whose short code (printed for manual entry) equals <paramref name="code"/>. The code is
    /// a 40-bit hash, so several certificates can match in rare cases.
    /// </summary>
    [Alias("code"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<Guid>> FindByCodeAsync(string code);

    /// <summary>Returns up-to-date scan counts by outcome, reader and time interval.</summary>
    [Alias("statistics"), Idempotent, AlwaysInterleave]
    Task<CampaignStatistics?> GetStatisticsAsync();
}
