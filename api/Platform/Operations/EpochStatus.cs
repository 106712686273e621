namespace Actors.Api.Operations;

/// <summary>The database's last failover or restore.</summary>
/// <param name="Reason"><c>failover</c>, <c>restore</c> or <c>missingWrite</c>.</param>
/// <param name="Recovery">The scanners' progress. It is reported for 24 hours, and is null afterwards.</param>
internal sealed record EpochStatus(DateTimeOffset StartedAt, EpochReason Reason, RecoveryProgress? Recovery);
