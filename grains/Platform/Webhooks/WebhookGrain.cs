namespace Actors.Webhooks;

/// <inheritdoc cref="IWebhookGrain"/>
/// <remarks>
/// All state is in the database. Delivery is at least once: if the silo crashes after posting an event but before
/// recording the result, the event is posted again.
/// </remarks>
internal sealed partial class WebhookGrain(
    WebhookStore hooks,
    WebhookQueue queue,
    WebhookSender sender,
    WebhookFeedReader feed,
    WebhookJoiner joiner,
    WebhookDisabledMailer mailer,
    IHostApplicationLifetime lifetime,
    WebhookInstruments instruments,
    TimeProvider time,
    ILogger<WebhookGrain> logger
) : Grain, IWebhookGrain
{
    private const int BatchSize = 200;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <summary>The backoff after each consecutive failure. The delays add up to 24 hours and 43 minutes.</summary>
    private static readonly int[] s_retryDelaySeconds =
    [
        5,
        30,
        120,
        600,
        1_800,
        3_600,
        7_200,
        14_400,
        14_400,
        21_600,
        25_200,
    ];

    private readonly CancellationToken _stopping = lifetime.ApplicationStopping;
    private readonly PollGate _gate = new(time, feed.GetSignals());
    private IGrainTimer? _timer;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _timer = this.RegisterGrainTimer(
            QueueAndSendAsync,
            new GrainTimerCreationOptions(TimeSpan.Zero, s_pollInterval) { Interleave = true }
        );
        return Task.CompletedTask;
    }

    public Task WakeAsync() => Task.CompletedTask;

    /// <summary>
    /// Queues the feed's new events, then sends one batch of queued events. Sending a whole backlog at once
    /// would delay the grain's deactivation.
    /// </summary>
    private async Task QueueAndSendAsync()
    {
        if (!_gate.ShouldPoll())
        {
            return;
        }

        try
        {
            if (await hooks.FindAsync(this.GetId(), _stopping) is not { } hook)
            {
                DeactivateOnIdle();
                return;
            }

            await feed.QueueNewEventsAsync(hook, _stopping);

            var isDue = hook.Enabled && (hook.RetryAt is null || hook.RetryAt <= time.GetUtcNow());
            if (!isDue)
            {
                _gate.Sleep(hook.Enabled ? hook.RetryAt : null);
                return;
            }

            var hasMore = await SendBatchAsync(hook);
            if (hasMore)
            {
                _timer!.Change(TimeSpan.Zero, s_pollInterval);
            }
        }
        catch (IOException exception)
        {
            LogStorageError(this.GetId(), exception.Message);
            _timer!.Change(5 * s_pollInterval, s_pollInterval);
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The silo is stopping. The next activation resumes delivery.
        }
    }

    /// <summary>
    /// Posts queued events for up to a second, stopping at the first failure. Then saves the results in one write.
    /// </summary>
    /// <returns>True if more events can be sent immediately.</returns>
    private async Task<bool> SendBatchAsync(Webhook hook)
    {
        if (!await joiner.TryCloseHeadAsync(hook.Id, _stopping))
        {
            return false;
        }

        var waiting = await queue.ReadWaitingAsync(hook.Id, BatchSize, _stopping);
        if (waiting.IsEmpty)
        {
            _gate.Sleep();
            return false;
        }

        var attempts = new List<WebhookAttempt>();
        var startedAt = time.GetTimestamp();
        foreach (var delivery in waiting)
        {
            // The delivery may have been erased or skipped since the batch was read, or may have to be joined first.
            if (!await queue.IsReadyAsync(hook.Id, delivery.Id, _stopping))
            {
                break;
            }

            var attempt = await sender.SendAsync(hook, delivery, _stopping);
            attempts.Add(attempt);
            instruments.DeliveryAttempts.Increment(attempt.IsDelivered ? "Done" : "Failed");
            if (!attempt.IsDelivered || time.GetElapsedTime(startedAt) >= s_pollInterval)
            {
                break;
            }
        }

        if (attempts.Count == 0)
        {
            return true;
        }

        if (attempts[0].IsDelivered && hook.Failures > 0)
        {
            hook = hook with { Failures = 0, RetryAt = null };
            await hooks.SaveRetryStateAsync(hook, CancellationToken.None);
        }

        await queue.RecordAttemptsAsync(hook.Id, attempts, CancellationToken.None);
        if (!attempts[^1].IsDelivered)
        {
            await HandleFailureAsync(hook, attempts[^1].Answer);
            return false;
        }

        return attempts.Count < waiting.Length || waiting.Length == BatchSize;
    }

    /// <summary>
    /// Schedules a retry. If no retries are left, disables the webhook and emails its contact address.
    /// </summary>
    private async Task HandleFailureAsync(Webhook hook, string result)
    {
        DateTimeOffset? retryAt =
            hook.Failures < s_retryDelaySeconds.Length
                ? time.GetUtcNow().AddSeconds(s_retryDelaySeconds[hook.Failures])
                : null;
        if (retryAt is not null)
        {
            LogFailed(hook.Id, result, retryAt);
        }
        else if ((await hooks.FindAsync(hook.Id, _stopping))?.Version == hook.Version)
        {
            // Queue the email before disabling the webhook, so that a crash cannot lose it. Repeating this step sends
            // no second email, because the email's ID stays the same.
            await mailer.EnqueueAsync(hook, result, _stopping);
            LogDisabled(hook.Id, result);
        }

        await hooks.SaveRetryStateAsync(
            hook with
            {
                Failures = hook.Failures + 1,
                RetryAt = retryAt,
                Enabled = retryAt is not null,
            },
            CancellationToken.None
        );
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Webhook {Hook} failed ({Result}). Retrying at {RetryAt:u}.")]
    private partial void LogFailed(string hook, string result, DateTimeOffset? retryAt);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Webhook {Hook} was disabled after failing for a day ({Result}). "
            + "Fix the receiver, then enable the webhook at /console/webhooks."
    )]
    private partial void LogDisabled(string hook, string result);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Webhook {Hook} will retry after a storage error: {Problem}")]
    private partial void LogStorageError(string hook, string problem);
}
