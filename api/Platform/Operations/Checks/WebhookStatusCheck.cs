using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks that webhooks deliver their events.</summary>
internal sealed class WebhookStatusCheck(StatusStore store)
    : QueueStatusCheck("webhooks", Translatable("Webhooks"), order: 600)
{
    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored with { Webhooks = await store.ReadWebhookQueueAsync(cancellationToken) };

    public override QueueInfo GetQueue(StoredStatus stored) => stored.Webhooks;

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (stored.Webhooks.Retrying > 0)
        {
            yield return Findings.Create(
                StatusSubjects.Queues,
                Warning,
                Translatable("A webhook cannot deliver its events."),
                Translatable("See the Webhooks page for the cause.")
            );
        }
        else if (stored.Webhooks.Overdue > 0)
        {
            yield return Findings.Create(
                StatusSubjects.Queues,
                Warning,
                Translatable("A webhook’s events are late."),
                Translatable(
                    "Find it on the Webhooks page. If it does not catch up, its receiver needs to respond faster."
                )
            );
        }
    }
}
