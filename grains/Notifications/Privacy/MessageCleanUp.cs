using Actors.Privacy;

namespace Actors.Notifications;

/// <summary>Deletes the deliveries, notifications and messages whose retention period has ended.</summary>
internal sealed class MessageCleanUp(
    NotificationStore notifications,
    MessageStore messages,
    DeliveryQueueStore deliveries,
    RetentionPeriods periods
)
{
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // Delete deliveries first, then notifications, and last the messages that hold their content.
        var queued = await periods.GetCutoffAsync(NotificationRetention.Deliveries, cancellationToken);
        await Tables.DeleteInBatchesAsync(limit => deliveries.DeleteOldAsync(queued, limit, cancellationToken));

        var sent = await periods.GetCutoffAsync(NotificationRetention.Notifications, cancellationToken);
        await Tables.DeleteInBatchesAsync(limit => notifications.DeleteOldAsync(sent, limit, cancellationToken));
        await Tables.DeleteInBatchesAsync(limit => messages.DeleteOldAsync(sent, limit, cancellationToken));
    }
}
