namespace Actors.Notifications;

// Sends individual deliveries and handles the push service's responses.
internal sealed partial class PushQueueGrain
{
    private List<(DueDelivery Due, DeliveryResult Result, PushResponse Response)> _unsavedResults = [];

    private async Task SendAsync(DueDelivery due)
    {
        try
        {
            var delivery = due.Delivery;
            var now = time.GetUtcNow();
            if (now >= delivery.ExpiresAt)
            {
                var expired = new DeliveryResult(
                    delivery.Notification,
                    delivery.Device,
                    delivery.Kind,
                    DeliveryState.Expired,
                    WasAttempted: false,
                    Status: 0,
                    now,
                    now
                );
                _unsavedResults.Add((due, expired, default));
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
        finally
        {
            _inFlightRequestCount--;
            _wakeSignal.TrySetResult();
        }
    }

    private static PushMessage CreateMessage(DueDelivery due, DateTimeOffset now)
    {
        var delivery = due.Delivery;
        var content = NotificationContentCodec.Decode(due.Content);
        var isRemoval = delivery.Kind is DeliveryKind.Remove;
        return new PushMessage(
            new Uri(delivery.Target.Endpoint),
            delivery.Target.P256dh.ToArray(),
            delivery.Target.Auth.ToArray(),
            isRemoval
                ? PushPayload.CreateRemovePayload(delivery.Notification)
                : PushPayload.CreateShowPayload(delivery.Notification, content),
            DeliveryRules.GetTtlSeconds(content, delivery, now),
            isRemoval ? null : content.Urgency.ToText(),
            TopicHeader.Create(delivery, content)
        );
    }

    private void HandleResponse(DueDelivery due, PushResponse response)
    {
        var now = time.GetUtcNow();
        _unsavedResults.Add(
            (due, DeliveryRules.GetAttemptResult(due, response, _options, now, Random.Shared.NextDouble()), response)
        );
        var pausedBefore = _circuitBreaker.PausedUntil;
        var wasDown = _circuitBreaker.IsDown;
        if (_circuitBreaker.RecordResponse(response, now))
        {
            LogServiceDown(Key.Origin, response.Reason ?? response.Detail);
        }

        if (response.RetryAfter is not null && _circuitBreaker.PausedUntil > pausedBefore)
        {
            NotifyOtherPartitions(queue => queue.PauseAsync(_circuitBreaker.PausedUntil));
        }
        else if (wasDown && !_circuitBreaker.IsDown)
        {
            LogServiceRecovered(Key.Origin);
            NotifyOtherPartitions(static queue => queue.ResumeAfterOutageAsync());
        }

        switch (response.Kind)
        {
            case PushAnswerKind.Accepted:
                instruments.RecordQueueTime(Key.Origin, now - due.Delivery.QueuedAt);
                break;
            case PushAnswerKind.Refused:
                LogCredentialsRejected(Key.Origin, response.Status, response.Reason ?? "no reason given");
                break;
            case PushAnswerKind.Wrong or PushAnswerKind.Forbidden:
                LogPermanentFailure(Key.Origin, response.Status, response.Reason ?? response.Detail);
                break;
            case PushAnswerKind.Retry when response.Status >= 400:
                LogRetryableStatus(Key.Origin, response.Status);
                break;
        }
    }

    /// <summary>Stores all results received since the last call, in one transaction.</summary>
    private async Task StoreResultsAsync()
    {
        if (_unsavedResults.Count == 0)
        {
            return;
        }

        var results = _unsavedResults;
        _unsavedResults = [];
        try
        {
            var events = DeliveryWebhookEvents.FromDeliveries(
                results.Select(result => (result.Due.Delivery.User, result.Result))
            );
            await deliveries.StoreResultsAsync(
                [.. results.Select(result => result.Result)],
                CancellationToken.None,
                events
            );
        }
        catch
        {
            _unsavedResults = [.. results, .. _unsavedResults];
            throw;
        }

        foreach (var (due, _, response) in results)
        {
            _loadedDeliveryKeys.Remove(GetDeliveryKey(due));
            NotifyUserGrain(due.Delivery, response);
        }
    }

    /// <summary>
    /// Notifies the user's grain when a subscription has ended or a delivery was rejected. The call is not awaited. If
    /// it is lost, the next delivery to the device fails in the same way and repeats the call.
    /// </summary>
    private void NotifyUserGrain(QueuedDelivery delivery, PushResponse response)
    {
        var user = GrainFactory.GetUserGrain(delivery.User);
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
        foreach (var part in Enumerable.Range(0, DeliveryRules.PartitionCount).Where(part => part != Key.Part))
        {
            notify(GrainFactory.GetPushQueueGrain(Key with { Part = part })).Ignore();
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
