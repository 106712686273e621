namespace Actors.Tallying;

/// <summary>Two scans that both admitted the same certificate, typically because a reader was offline.</summary>
/// <param name="First">The scan that was made first. It counts as the check-in.</param>
/// <param name="Later">The scan that was made second. Its event ID identifies the conflict.</param>
/// <param name="ResolvedAt">When the conflict was marked as resolved, or null if it is open.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-info")]
public sealed record ConflictInfo(Guid CertificateId, FirstScan First, FirstScan Later, DateTimeOffset? ResolvedAt);
