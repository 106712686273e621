using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Notifications;

/// <summary>Checks that notifications are delivered on time.</summary>
internal sealed class PushStatusCheck(DeliveryReader deliveries)
    : QueueStatusCheck("push", Translatable("Notifications"), order: 520, NotificationsGrainModule.Product)
{
    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored.With(new PushQueueStatus(await deliveries.ReadQueueAsync(cancellationToken)));

    public override QueueInfo GetQueue(StoredStatus stored) => stored.Get<PushQueueStatus>().Push;

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (GetQueue(stored) is { Retrying: > 0 } or { Overdue: > 0 })
        {
            yield return Findings.Create(
                StatusSubjects.Queues,
                Warning,
                Translatable("Some notifications are late."),
                Translatable(
                    "They will be retried. If the problem persists, send a "
                        + "test notification from the Settings page."
                )
            );
        }
    }
}

/// <summary>The queue of Web Push deliveries, as a part of <see cref="StoredStatus"/>.</summary>
internal sealed record PushQueueStatus(QueueInfo Push);
