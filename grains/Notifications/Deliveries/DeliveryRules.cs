namespace Actors.Notifications;

/// <summary>The partitioning, retry and time-to-live rules for push deliveries.</summary>
internal static class DeliveryRules
{
    /// <summary>The number of queue partitions per push service.</summary>
    public const int PartitionCount = 8;

    /// <summary>
    /// How long a delivery is retried, unless its notification expires earlier. After that, a push would be stale, and
    /// the user still finds the notification in the list.
    /// </summary>
    public static readonly TimeSpan GiveUpAfter = TimeSpan.FromHours(24);

    /// <summary>After a long outage of a push service, deliveries resume within this time.</summary>
    private static readonly TimeSpan s_maxRetryDelay = TimeSpan.FromHours(1);

    /// <summary>An alert must not wait for its backoff while ordinary messages get through.</summary>
    private static readonly TimeSpan s_maxUrgentRetryDelay = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Returns the queue partition for a user's deliveries. Stored deliveries contain this number, so the hash function
    /// must not change.
    /// </summary>
    public static int GetPartition(string user)
    {
        // Use FNV-1a, because string.GetHashCode differs between processes.
        var hash = 2_166_136_261u;
        foreach (var octet in Encoding.UTF8.GetBytes(user))
        {
            hash = unchecked((hash ^ octet) * 16_777_619u);
        }

        return (int)((hash ^ hash >> 16) % PartitionCount);
    }

    /// <summary>
    /// Returns the delay before a retry, using exponential backoff. The delay is multiplied by a random factor from 0.5
    /// to 1, so that deliveries that failed together are not retried together.
    /// </summary>
    /// <param name="attempts">The number of attempts so far, at least 1.</param>
    /// <param name="random">A random number between 0 and 1.</param>
    private static TimeSpan GetRetryDelay(int attempts, TimeSpan maxDelay, PushOptions options, double random)
    {
        var delay = options.RetryDelay * Math.Pow(2, Math.Clamp(attempts - 1, 0, 30));
        var cappedDelay = delay < maxDelay ? delay : maxDelay;
        return cappedDelay * (0.5 + random / 2);
    }

    /// <summary>Returns when a delivery that waits for the end of quiet hours is due.</summary>
    /// <remarks>
    /// If they outlast it, it waits until it expires, because the user can still shorten them. A due time that equals
    /// the expiry therefore identifies such a delivery.
    /// </remarks>
    public static DateTimeOffset GetHeldUntil(DateTimeOffset quietHoursEnd, DateTimeOffset expiresAt) =>
        quietHoursEnd < expiresAt ? quietHoursEnd : expiresAt;

    /// <summary>Returns the state of a due delivery that must not be sent now, or null if it can be sent.</summary>
    /// <param name="wantedFrom">From when the user wants it, or null if its sender is muted.</param>
    /// <param name="pausedUntil">From when the push service accepts requests for its device.</param>
    public static DeliveryResult? GetResultWithoutAttempt(
        QueuedDelivery delivery,
        DateTimeOffset? wantedFrom,
        DateTimeOffset pausedUntil,
        DateTimeOffset now
    )
    {
        if (wantedFrom is null || now >= delivery.ExpiresAt || pausedUntil >= delivery.ExpiresAt)
        {
            // Keep the due time, which tells whether quiet hours were the cause.
            return CreateResult(DeliveryState.Expired, delivery.DueAt) with
            {
                Reason = wantedFrom is null ? ExpiryReasons.Muted : null,
            };
        }

        if (pausedUntil > now)
        {
            return CreateResult(DeliveryState.Retrying, pausedUntil);
        }

        return wantedFrom > now
            ? CreateResult(DeliveryState.Pending, GetHeldUntil(wantedFrom.Value, delivery.ExpiresAt))
            : null;

        DeliveryResult CreateResult(DeliveryState state, DateTimeOffset next) =>
            new(
                delivery.Notification,
                delivery.User,
                delivery.Device,
                state,
                WasAttempted: false,
                Status: 0,
                now,
                next
            );
    }

    /// <summary>Determines the state of a delivery after an attempt, and when to retry it.</summary>
    public static DeliveryResult GetAttemptResult(
        DueDelivery due,
        PushResponse response,
        PushOptions options,
        DateTimeOffset now,
        double random
    )
    {
        var delivery = due.Delivery;
        return response.Kind switch
        {
            PushAnswerKind.Accepted => CreateResult(DeliveryState.Sent, now),
            PushAnswerKind.Gone => CreateResult(DeliveryState.Gone, now),
            PushAnswerKind.Retry or PushAnswerKind.Refused => RetryOrExpire(),
            _ => CreateResult(DeliveryState.Failed, now),
        };

        DeliveryResult RetryOrExpire()
        {
            // Refused keys stay refused until an operator acts, so they get the long backoff.
            var isUrgent =
                response.Kind is PushAnswerKind.Retry
                && NotificationContentCodec.DecodeOrNull(due.Content)?.Urgency is Urgency.High;
            var maxDelay = isUrgent ? s_maxUrgentRetryDelay : s_maxRetryDelay;
            var backoff = GetRetryDelay(due.Attempts + 1, maxDelay, options, random);
            var retryAfter = response.RetryAfter ?? TimeSpan.Zero;
            var retryAt = now + (backoff > retryAfter ? backoff : retryAfter);
            return retryAt < delivery.ExpiresAt
                ? CreateResult(DeliveryState.Retrying, retryAt)
                : CreateResult(DeliveryState.Expired, now);
        }

        DeliveryResult CreateResult(DeliveryState state, DateTimeOffset next) =>
            new(
                delivery.Notification,
                delivery.User,
                delivery.Device,
                state,
                response.Kind is not PushAnswerKind.Forbidden,
                response.Status,
                now,
                next,
                response.Reason
            );
    }

    /// <summary>Returns the value of the TTL header: the remaining lifetime of the delivery, in seconds.</summary>
    public static int GetTtlSeconds(NotificationContent content, QueuedDelivery delivery, DateTimeOffset now)
    {
        var remaining = content.Ttl == 0 ? 0 : Math.Max(1, content.Ttl - (now - delivery.QueuedAt).TotalSeconds);
        if (content.ValidTo is { } validTo)
        {
            remaining = Math.Min(remaining, (validTo - now).TotalSeconds);
        }

        return (int)Math.Max(0, remaining);
    }
}
