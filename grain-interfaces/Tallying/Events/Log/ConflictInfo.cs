namespace Actors.Tallying;

/// <summary>An entry that was admitted although it should have been refused, typically by an offline reader.</summary>
/// <param name="First">
/// For a duplicate, the entry that had already used the certificate. Otherwise the same as <paramref name="Later"/>.
/// </param>
/// <param name="Later">The entry that should have been refused. Its event ID identifies the conflict.</param>
/// <param name="ResolvedAt">When the conflict was marked as resolved, or null if it is open.</param>
/// <param name="Reason">The refusal that the entry should have received.</param>
/// <param name="Zone">The ID of the zone.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-info")]
public sealed record ConflictInfo(
    Guid CertificateId,
    FirstScan First,
    FirstScan Later,
    DateTimeOffset? ResolvedAt,
    ScanAnswer Reason,
    string Zone
);
