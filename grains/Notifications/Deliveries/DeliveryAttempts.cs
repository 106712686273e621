namespace Actors.Notifications;

/// <summary>
/// Sends the deliveries of one <see cref="PushQueueGrain"/>, handles the push service's responses, and stores the
/// results in batches.
/// </summary>
internal sealed partial class DeliveryAttempts(
    PushQueueKey key,
    PushServiceCircuitBreaker circuitBreaker,
    DeliveryQueueStore deliveries,
    IPushSender sender,
    PushInstruments instruments,
    IGrainFactory grains,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger logger
)
{
    /// <summary>Quiet hours are given in minutes, so a shorter delay does not matter.</summary>
    private static readonly TimeSpan s_onTime = TimeSpan.FromMinutes(1);

    private List<(DueDelivery Due, DeliveryResult Result, PushResponse Response)> _unsavedResults = [];

    public bool HasUnsavedResults => _unsavedResults.Count > 0;

    public async Task SendAsync(DueDelivery due)
    {
        try
        {
            var delivery = due.Delivery;
            var wantedFrom = await FindWantedTimeAsync(due);
            var now = time.GetUtcNow();
            var pausedUntil = circuitBreaker.GetDevicePausedUntil(delivery.Target.Endpoint);
            if (DeliveryRules.GetResultWithoutAttempt(delivery, wantedFrom, pausedUntil, now) is { } unsent)
            {
                var reason = due.IsReplaced ? ExpiryReasons.Replaced : unsent.Reason;
                _unsavedResults.Add((due, unsent with { Reason = reason }, default));
                return;
            }

            var started = time.GetTimestamp();
            var response = await sender.SendAsync(CreateMessage(due, now), CancellationToken.None);
            instruments.RecordResponse(delivery.Target.Queue.Origin, response.Status, time.GetElapsedTime(started));
            HandleResponse(due, response);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // Count an unexpected exception as a failed attempt. The delivery then backs off and eventually expires,
            // instead of blocking the queue.
            LogUnexpectedError(exception, due.Delivery.Notification);
            HandleResponse(due, new PushResponse(PushAnswerKind.Retry, Status: 0, Detail: exception.GetType().Name));
        }
    }

    /// <summary>Stores all results received since the last call, in one transaction.</summary>
    public async Task StoreResultsAsync(Action<DueDelivery> onStored)
    {
        if (_unsavedResults.Count == 0)
        {
            return;
        }

        var results = _unsavedResults;
        _unsavedResults = [];
        try
        {
            // A portal that falls back to SMS must not spread a message that was stopped or replaced.
            var wanted = results.Where(result => result.Due is { IsStopped: false, IsReplaced: false });
            var failures = wanted.Select(result => result.Result).Where(DeliveryWebhookEvents.IsReported).ToList();

            // Nor has a delivery failed if its notification was read while the queue had it in memory.
            var events = DeliveryWebhookEvents.FromDeliveries(
                await deliveries.FilterWaitingAsync(failures, CancellationToken.None)
            );
            await deliveries.StoreResultsAsync(
                [.. results.Select(result => result.Result)],
                CancellationToken.None,
                events,
                hasPublicDevices: results.Exists(result => result.Due.Delivery.User is PublicDeviceStore.NoUser)
            );
        }
        catch
        {
            _unsavedResults = [.. results, .. _unsavedResults];
            throw;
        }

        foreach (var (due, _, response) in results)
        {
            onStored(due);
            NotifyUserGrain(due.Delivery, response);
        }
    }

    private static PushMessage CreateMessage(DueDelivery due, DateTimeOffset now)
    {
        var delivery = due.Delivery;
        var content = NotificationContentCodec.Decode(due.Content);
        return new PushMessage(
            new Uri(delivery.Target.Endpoint),
            delivery.Target.P256dh.ToArray(),
            delivery.Target.Auth.ToArray(),
            PushPayload.CreateShowPayload(delivery.Notification, due.SentAt, content, due.Topic),
            DeliveryRules.GetTtlSeconds(content, delivery, now),
            content.Urgency.ToText(),
            TopicHeader.Create(content)
        );
    }

    /// <summary>
    /// Returns from when the user wants a delivery, or null if the sender is muted. One that is on time was planned
    /// with the current preferences, so only one that has waited costs a call.
    /// </summary>
    private async ValueTask<DateTimeOffset?> FindWantedTimeAsync(DueDelivery due)
    {
        var delivery = due.Delivery;
        var now = time.GetUtcNow();
        var hasWaited = delivery.DueAt > delivery.QueuedAt || now - delivery.QueuedAt > s_onTime;
        if (!hasWaited || delivery.User is PublicDeviceStore.NoUser || now >= delivery.ExpiresAt)
        {
            return now;
        }

        var content = NotificationContentCodec.Decode(due.Content);
        return content.Urgency is Urgency.High
            ? now
            : await grains.GetUserGrain(delivery.User).FindDeliveryTimeAsync(delivery.Device, content.Origin, now);
    }

    private void HandleResponse(DueDelivery due, PushResponse response)
    {
        var now = time.GetUtcNow();
        _unsavedResults.Add(
            (
                due,
                DeliveryRules.GetAttemptResult(due, response, options.Value, now, options.Value.GetRetryJitter()),
                response
            )
        );
        var pausedBefore = circuitBreaker.PausedUntil;
        var wasDown = circuitBreaker.IsDown;
        if (circuitBreaker.RecordResponse(due.Delivery.Target.Endpoint, response, now))
        {
            LogServiceDown(key.Origin, response.Reason ?? response.Detail);
        }

        if (response.RetryAfter is not null && circuitBreaker.PausedUntil > pausedBefore)
        {
            NotifyOtherPartitions(queue => queue.PauseAsync(circuitBreaker.PausedUntil));
        }
        else if (wasDown && !circuitBreaker.IsDown)
        {
            LogServiceRecovered(key.Origin);
            NotifyOtherPartitions(static queue => queue.ResumeAfterOutageAsync());
        }

        switch (response.Kind)
        {
            case PushAnswerKind.Accepted:
                instruments.RecordQueueTime(key.Origin, now - due.Delivery.QueuedAt);
                break;
            case PushAnswerKind.Refused:
                LogCredentialsRejected(key.Origin, response.Status, response.Reason ?? "no reason given");
                break;
            case PushAnswerKind.Wrong or PushAnswerKind.Forbidden:
                LogPermanentFailure(key.Origin, response.Status, response.Reason ?? response.Detail);
                break;
            case PushAnswerKind.Retry when response.Status >= 400:
                LogRetryableStatus(key.Origin, response.Status);
                break;
        }
    }

    /// <summary>
    /// Notifies the user's grain when a subscription has ended or a delivery was rejected. The call is not awaited. If
    /// it is lost, the next delivery to the device fails in the same way and repeats the call.
    /// </summary>
    private void NotifyUserGrain(QueuedDelivery delivery, PushResponse response)
    {
        if (delivery.User is PublicDeviceStore.NoUser)
        {
            return;
        }

        var user = grains.GetUserGrain(delivery.User);
        switch (response.Kind)
        {
            case PushAnswerKind.Gone:
                // Pass the endpoint, so that the user grain keeps the device if it has since subscribed with a new one.
                user.ExpireDeviceAsync(delivery.Device, delivery.Target.Endpoint).Ignore();
                break;
            case PushAnswerKind.Refused or PushAnswerKind.Wrong or PushAnswerKind.Forbidden:
                user.RecordRejectionAsync(delivery.Device, response.Status).Ignore();
                break;
        }
    }

    private void NotifyOtherPartitions(Func<IPushQueueGrain, Task> notify)
    {
        foreach (var part in Enumerable.Range(0, DeliveryRules.PartitionCount).Where(part => part != key.Part))
        {
            notify(grains.GetPushQueueGrain(key with { Part = part })).Ignore();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Push service {Origin} is unavailable ({Detail}). Retrying with backoff."
    )]
    private partial void LogServiceDown(string origin, string? detail);

    [LoggerMessage(Level = LogLevel.Information, Message = "Push service {Origin} is available again.")]
    private partial void LogServiceRecovered(string origin);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Push service {Origin} rejected the VAPID credentials ({Status}): {Reason}. "
            + "Check Push:Subject, Push:PublicKey, Push:PrivateKey and the system clock."
    )]
    private partial void LogCredentialsRejected(string origin, int status, string reason);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "A delivery to push service {Origin} failed permanently ({Status} {Detail}) and will not be retried."
    )]
    private partial void LogPermanentFailure(string origin, int status, string? detail);

    [LoggerMessage(Level = LogLevel.Information, Message = "Push service {Origin} returned retryable status {Status}.")]
    private partial void LogRetryableStatus(string origin, int status);

    [LoggerMessage(Level = LogLevel.Error, Message = "Notification {Notification} could not be sent.")]
    private partial void LogUnexpectedError(Exception exception, string notification);
}
