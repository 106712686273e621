using Actors.Operations;

namespace Actors.Notifications;

/// <summary>Reports the states of deliveries, and the lengths of their queues.</summary>
public sealed class DeliveryReader(Tables tables, TimeProvider time)
{
    /// <summary>Returns a notification's deliveries, ordered by device ID.</summary>
    /// <param name="user">Its recipient, if known. Otherwise the query reads the index of the whole message.</param>
    public ValueTask<ImmutableArray<DeliveryInfo>> ListAsync(
        string notification,
        int limit,
        CancellationToken cancellationToken,
        string? user = null
    ) =>
        tables.ListAsync(
            $"""
            SELECT {DeliveryInfoRow.Columns} FROM push_delivery
            WHERE message = @message {(user is null ? "" : "AND user_id = @user")} AND notification = @notification
            ORDER BY user_id, device LIMIT @limit
            """,
            new
            {
                message = NotificationIds.GetMessageId(notification),
                user,
                notification,
                limit,
            },
            (DeliveryInfoRow row) => row.ToInfo(),
            cancellationToken
        );

    /// <summary>Counts a message's deliveries in each state. States without deliveries are omitted.</summary>
    internal ValueTask<ImmutableArray<DeliveryCount>> CountByStateAsync(
        string message,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<DeliveryCount>(
            $"""
            SELECT state, count(*) AS count FROM push_delivery
            WHERE message = @message GROUP BY state ORDER BY state
            """,
            new { message },
            cancellationToken
        );

    internal ValueTask<ImmutableArray<LastSuccessfulDelivery>> ListLastSuccessesAsync(
        string user,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<LastSuccessfulDelivery>(
            $"""
            SELECT device, max(last_attempt) AS at FROM push_delivery
            WHERE user_id = @user AND state = {(int)DeliveryState.Sent} GROUP BY device ORDER BY device
            """,
            new { user },
            cancellationToken
        );

    /// <summary>
    /// Returns the number of waiting deliveries for each push service. A delivery deferred by quiet hours is not
    /// counted until the quiet hours end.
    /// </summary>
    public ValueTask<ImmutableArray<QueueLength>> ListQueueLengthsAsync(
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<QueueLength>(
            $"""
            SELECT origin, count(*) AS waiting,
              min(CASE WHEN state = {(int)DeliveryState.Pending} AND due > queued THEN due ELSE queued END) AS oldest
            FROM push_delivery
            WHERE {DeliverySql.IsWaiting} AND (state = {(int)DeliveryState.Retrying} OR due <= @now)
            GROUP BY origin ORDER BY origin LIMIT @limit
            """,
            new { now, limit },
            cancellationToken
        );

    /// <summary>
    /// Counts pending Web Push deliveries. The overdue count also includes each message that is late in creating its
    /// deliveries.
    /// </summary>
    public Task<QueueInfo> ReadQueueAsync(CancellationToken cancellationToken) =>
        tables.CountQueueAsync(
            $"""
            SELECT count(*) AS waiting, count(*) FILTER (WHERE state = {(int)DeliveryState.Retrying}) AS retrying,
              count(*) FILTER (WHERE due < @overdue)
                + (SELECT count(*) FROM push_message WHERE NOT done AND due < @overdue) AS overdue,
              NULL AS failed
            FROM push_delivery WHERE {DeliverySql.IsWaiting}
            """,
            time.GetUtcNow(),
            cancellationToken
        );
}

/// <summary>The time of the last successful delivery to a device.</summary>
internal sealed record LastSuccessfulDelivery(string Device, DateTimeOffset At);
