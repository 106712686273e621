namespace Actors.Storage;

/// <summary>What the database may have lost when an epoch began.</summary>
/// <param name="Id">The ID of the epoch, with which an administrator confirms the loss.</param>
/// <param name="StartedAt">When the failover or restore was detected.</param>
/// <param name="SurvivedUntil">The time up to which the data is known to have survived, or null.</param>
/// <param name="IsUnconfirmed">Whether an administrator has yet to confirm it. Sign-up is paused until then.</param>
/// <param name="Report">What the command <c>restore</c> found, or null if the epoch has another cause.</param>
public sealed record DataLoss(
    Guid Id,
    DateTimeOffset StartedAt,
    EpochReason Reason,
    DateTimeOffset? SurvivedUntil,
    bool IsUnconfirmed,
    RestoreReport? Report
);
