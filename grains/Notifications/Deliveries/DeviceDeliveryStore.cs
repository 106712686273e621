using Actors.Webhooks;

namespace Actors.Notifications;

/// <summary>Applies what happens on a user's device to its deliveries.</summary>
internal sealed class DeviceDeliveryStore(Tables tables, NotificationTotals totals, TimeProvider time)
{
    /// <summary>Redirects a device's pending deliveries to its new subscription.</summary>
    public async ValueTask UpdatePendingTargetAsync(
        string user,
        string device,
        PushTarget target,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            UPDATE push_delivery SET origin = @Origin, part = @Part, endpoint = @Endpoint, p256dh = @p256dh,
              auth = @auth
            WHERE user_id = @user AND device = @device AND {DeliverySql.IsWaiting}
            """,
            new
            {
                user,
                device,
                target.Queue.Origin,
                target.Queue.Part,
                target.Endpoint,
                p256dh = target.P256dh.ToArray(),
                auth = target.Auth.ToArray(),
            },
            cancellationToken
        );

    /// <summary>Moves a device's deliveries that quiet hours are holding to the new end of these hours.</summary>
    /// <remarks>
    /// Only quiet hours make a pending delivery due later. The new time is <see cref="DeliveryRules.GetHeldUntil"/>.
    /// </remarks>
    public async ValueTask RescheduleHeldAsync(
        string user,
        string device,
        DateTimeOffset quietHoursEnd,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAndSignalAsync(
            [DeliveryQueueStore.SignalName],
            $"""
            UPDATE push_delivery SET due = CASE WHEN @quietHoursEnd < expires THEN @quietHoursEnd ELSE expires END
            WHERE user_id = @user AND device = @device AND state = {(int)DeliveryState.Pending} AND due > @now
            """,
            new
            {
                user,
                device,
                quietHoursEnd,
                now,
            },
            cancellationToken
        );

    /// <summary>Cancels a device's pending deliveries by marking them <see cref="DeliveryState.Gone"/>.</summary>
    public async ValueTask CancelPendingAsync(string user, string device, CancellationToken cancellationToken)
    {
        var unsent = $"user_id = @user AND device = @device AND {DeliverySql.IsWaiting}";
        WebhookEvent[] events =
        [
            .. await tables.ListAsync(
                $"SELECT notification FROM push_delivery WHERE {unsent}",
                new { user, device },
                (string notification) =>
                    DeliveryWebhookEvents.FromDelivery(
                        notification,
                        user,
                        device,
                        DeliveryState.Gone,
                        time.GetUtcNow()
                    ),
                cancellationToken
            ),
        ];
        var cancel = new SqlStatement(
            $"UPDATE push_delivery SET state = {(int)DeliveryState.Gone} WHERE {unsent}",
            new { user, device }
        );
        await tables.WriteAndSignalAsync(
            [DeliveryQueueStore.SignalName, WebhookOutbox.SignalName],
            [
                WebhookOutbox.Queue(tables, events),
                totals.CountEnded(DeliveryState.Gone, unsent, new { user, device }),
                cancel,
            ],
            cancellationToken
        );
    }

    /// <summary>Records when a device first displayed a notification.</summary>
    /// <returns>False if the delivery does not exist.</returns>
    public async ValueTask<bool> MarkShownAsync(
        string user,
        string notification,
        string device,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            UPDATE push_delivery SET shown_at = coalesce(shown_at, @at)
            WHERE user_id = @user AND device = @device AND notification = @notification
            """,
            new
            {
                user,
                notification,
                device,
                at,
            },
            cancellationToken
        ) == 1;
}
