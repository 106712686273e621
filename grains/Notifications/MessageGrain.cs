namespace Actors.Notifications;

/// <inheritdoc cref="IMessageGrain"/>
/// <remarks>
/// The message and its progress are stored in one database row, not in grain state. After a crash, the grain resumes
/// from the stored progress and may notify some users again. User grains ignore such duplicates.
/// </remarks>
internal sealed partial class MessageGrain(
    MessageStore messages,
    GroupStore groups,
    BroadcastStore broadcasts,
    DeliveryReader deliveries,
    SkippedItemTracker skipped,
    TimeProvider time,
    ILogger<MessageGrain> logger
) : Grain, IMessageGrain, IMayBeEmpty
{
    private const int RecipientBatchSize = 512;
    private const int MaxListedDeliveries = 200;

    private IGrainTimer? _fanOutTimer;
    private bool _isFanningOut;

    private string Id => this.GetId();

    bool IMayBeEmpty.IsEmpty => !_isFanningOut;

    public async Task<SendStatus> SendAsync(SendMessage command)
    {
        var message = StoredMessage.Create(Id, command, time.GetUtcNow());
        var stored = await messages.AddAsync(message, command.Users, CancellationToken.None);
        if (!stored.Fingerprint.AsSpan().SequenceEqual(command.Fingerprint.AsSpan()))
        {
            return SendStatus.NotUnique;
        }

        StartFanOut(stored);
        return SendStatus.Accepted;
    }

    public async Task<MessageInfo?> GetAsync()
    {
        var message = await messages.ReadAsync(Id, CancellationToken.None);
        if (message is null)
        {
            return null;
        }

        return new(
            message.Id,
            NotificationContentCodec.Decode(message.Content),
            message.Created,
            message.User,
            message.Group,
            message.Total,
            message.Progress.Notified,
            message.Progress.IsDone,
            await deliveries.CountByStateAsync(Id, CancellationToken.None)
        );
    }

    public async Task<ImmutableArray<DeliveryInfo>> GetDeliveriesAsync(string notification, string? user = null) =>
        await deliveries.ListAsync(notification, MaxListedDeliveries, CancellationToken.None, user);

    public async Task WakeAsync()
    {
        if (!_isFanningOut && await messages.ReadAsync(Id, CancellationToken.None) is { } message)
        {
            StartFanOut(message);
        }
    }

    /// <summary>
    /// Starts notifying the recipients. The work runs on a timer, so that the calling request does not wait for it.
    /// </summary>
    private void StartFanOut(StoredMessage message)
    {
        if (_isFanningOut || message.Progress.IsDone || message.Due > time.GetUtcNow())
        {
            return;
        }

        _isFanningOut = true;
        _fanOutTimer?.Dispose();
        _fanOutTimer = this.RegisterGrainTimer(
            token => NotifyRecipientsAsync(message, token),
            new GrainTimerCreationOptions(TimeSpan.Zero, Timeout.InfiniteTimeSpan)
            {
                Interleave = true,
                KeepAlive = true,
            }
        );
    }

    private async Task NotifyRecipientsAsync(StoredMessage stored, CancellationToken cancellationToken)
    {
        try
        {
            // Staff or the sender may have changed a scheduled message since it was read.
            var message = stored.IsScheduled
                ? await messages.TryStartAsync(Id, time.GetUtcNow(), CancellationToken.None)
                : stored;
            if (message is null)
            {
                return;
            }

            if (DecodeOrSkip(message) is not { } content)
            {
                await messages.SaveProgressAsync(Id, message.Progress with { IsDone = true }, CancellationToken.None);
                return;
            }

            if (message.Audience is not null && !HasExpired(content))
            {
                await QueueForPublicDevicesAsync(message, content, cancellationToken);
            }

            var progress = message.Progress;
            while (!progress.IsDone && !cancellationToken.IsCancellationRequested)
            {
                progress = await NotifyBatchAsync(message, content, progress);
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // NotificationSweep wakes this grain again later, and the batch is then retried.
            LogFanOutInterrupted(exception, Id);
        }
        finally
        {
            _isFanningOut = false;
        }
    }

    private async Task QueueForPublicDevicesAsync(
        StoredMessage message,
        NotificationContent content,
        CancellationToken cancellationToken
    )
    {
        var expires = DeliveryPlan.GetExpiry(content, message.Due, DeliveryRules.GiveUpAfter);
        ImmutableArray<PushQueueKey> queues;
        do
        {
            queues = await broadcasts.QueueNextBatchAsync(message, expires, RecipientBatchSize, CancellationToken.None);
            GrainFactory.WakeQueues(queues.Distinct().Select(queue => queue.ToString()));
        } while (!queues.IsEmpty && !cancellationToken.IsCancellationRequested);
    }

    private bool HasExpired(NotificationContent content) => content.ValidTo <= time.GetUtcNow();

    private NotificationContent? DecodeOrSkip(StoredMessage message)
    {
        try
        {
            return NotificationContentCodec.Decode(message.Content);
        }
        catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
        {
            skipped.RecordSkippedItem(nameof(MessageGrain), $"message {Id}", exception);
            return null;
        }
    }

    private async Task<MessageProgress> NotifyBatchAsync(
        StoredMessage message,
        NotificationContent content,
        MessageProgress progress
    )
    {
        var users = await ReadRecipientsAsync(message, progress);
        var isBulk = message.User is null;
        var isExpired = HasExpired(content);
        var isAbandoned = isExpired || (isBulk && await messages.IsStoppedAsync(Id, CancellationToken.None));
        if (!isAbandoned)
        {
            var created = message.Due > message.Created ? message.Due : message.Created;
            var queues = new HashSet<string>(StringComparer.Ordinal);
            await FanOut.RunAndCountAsync(
                users.RemoveAll(user => user == UserDataStore.ErasedRecipient || (isBulk && SampleIds.IsSample(user))),
                NotificationStore.BulkBatchSize,
                async user =>
                {
                    var id = isBulk ? NotificationIds.ForRecipient(Id, user) : Id;
                    await skipped.RunOrSkipAsync(nameof(MessageGrain), $"notification {id}", async () =>
                    {
                        var command = new NotifyUser(id, Id, content, created, isBulk, message.Audience is not null);
                        var woken = await GrainFactory.GetUserGrain(user).NotifyAsync(command);

                        // No lock is needed, because a grain's turns never run in parallel.
                        queues.UnionWith(woken);
                    });
                    return true;
                },
                CancellationToken.None
            );
            GrainFactory.WakeQueues(queues);
        }

        var isLast = isAbandoned || message.User is not null || users.Length < RecipientBatchSize;

        // A user ID is personal data, so store it only while the fan-out needs it to resume.
        var resumeAfter = isLast || message is { Group: null, Audience: null } ? null : users[^1];
        var notified = progress.Notified + (isAbandoned ? 0 : users.Length);
        var next = new MessageProgress(notified, resumeAfter, isLast, isExpired);
        await messages.SaveProgressAsync(Id, next, CancellationToken.None);
        return next;
    }

    /// <summary>Returns the next batch of recipients.</summary>
    private async Task<ImmutableArray<string>> ReadRecipientsAsync(StoredMessage message, MessageProgress progress)
    {
        if (message.User is { } user)
        {
            return [user];
        }

        if (message.Audience is SendMessage.Everyone)
        {
            return await broadcasts.ListUsersAsync(progress.Last, RecipientBatchSize, CancellationToken.None);
        }

        if (message.Group is { } group)
        {
            // A scheduled message goes to the members that the group has when it is sent.
            DateTimeOffset? joinedBy = message.IsScheduled ? null : message.Created;
            return await groups.ListAsync(group, progress.Last, joinedBy, RecipientBatchSize, CancellationToken.None);
        }

        return await messages.ListRecipientsAsync(Id, progress.Notified, RecipientBatchSize, CancellationToken.None);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The fan-out of message {Message} was interrupted. The next sweep will resume it."
    )]
    private partial void LogFanOutInterrupted(Exception exception, string message);
}
