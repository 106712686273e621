namespace Actors.Notifications;

/// <summary>Finds what a process that ended left behind, or what is due later than its grain lives; counts what waits; deletes what is old.</summary>
internal sealed class NotificationCleanUp(
    IGrainFactory grains,
    NotificationStore notifications,
    MessageStore messages,
    DeliveryStore deliveries,
    PushInstruments instruments,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger<NotificationCleanUp> log
) : PeriodicService(options.Value.SweepInterval, time, log)
{
    private const int MaxFound = 100;

    private readonly PushOptions _options = options.Value;
    private DateTimeOffset _nextDeletion;

    protected override Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        return FanOut.StepsAsync(
            [
                () => WakeMessagesAsync(now, cancellationToken),
                () => WakeQueuesAsync(now, cancellationToken),
                () => PublishStatisticsAsync(cancellationToken),
                () => DeleteHourlyAsync(now, cancellationToken),
            ],
            cancellationToken
        );
    }

    private async Task WakeMessagesAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        await FanOut.EachAsync(
            await messages.UnfinishedAsync(now, MaxFound, cancellationToken),
            message => grains.GetMessageGrain(message).WakeAsync().WaitAsync(cancellationToken),
            cancellationToken
        );

    private async Task WakeQueuesAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var queues = await deliveries.QueuesAsync(now, MaxFound, cancellationToken);
        await Task.WhenAll(queues.Select(queue => grains.GetPushQueueGrain(queue).WakeAsync()))
            .WaitAsync(cancellationToken);
        instruments.Queued(await deliveries.LengthsAsync(now, MaxFound, cancellationToken));
    }

    /// <summary>A failed deletion stays due, so that the following rounds retry and report it.</summary>
    private async Task DeleteHourlyAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (now >= _nextDeletion)
        {
            await FanOut.StepsAsync(
                [() => RemoveSharedDevicesAsync(cancellationToken), () => DeleteOldAsync(now, cancellationToken)],
                cancellationToken
            );
            _nextDeletion = now + TimeSpan.FromHours(1);
        }
    }

    /// <summary>The owner of a device that several users share is unknown, so each has to subscribe again.</summary>
    private async Task RemoveSharedDevicesAsync(CancellationToken cancellationToken) =>
        await FanOut.EachAsync(
            await deliveries.SharedAsync(cancellationToken),
            shared =>
            {
                var (user, device, endpoint) = shared;
                return grains.GetUserGrain(user).DeviceGoneAsync(device, endpoint).WaitAsync(cancellationToken);
            },
            cancellationToken
        );

    private async Task DeleteOldAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        // deliveries before their notifications, and those before their messages, which hold what they say
        await Tables.DeleteInStepsAsync(limit =>
            deliveries.DeleteAsync(now - _options.KeepDeliveries, limit, cancellationToken)
        );
        await Tables.DeleteInStepsAsync(limit =>
            notifications.DeleteAsync(now - _options.KeepNotifications, limit, cancellationToken)
        );
        await Tables.DeleteInStepsAsync(limit =>
            messages.DeleteAsync(now - _options.KeepNotifications, limit, cancellationToken)
        );
    }

    private async Task PublishStatisticsAsync(CancellationToken cancellationToken)
    {
        var answers = instruments.Answers.Take();
        if (answers.IsEmpty)
        {
            return;
        }

        try
        {
            await grains.GetPushStatisticsGrain().AddAsync(answers).WaitAsync(cancellationToken);
        }
        catch
        {
            // told with the next round; where only the answer was lost, once too often
            instruments.Answers.Add(answers);
            throw;
        }
    }
}

internal static class NotificationServiceCollectionExtensions
{
    /// <summary>Instruments and the clean-up, in a silo; options, storage and the sender come from the host.</summary>
    public static IServiceCollection AddNotifications(this IServiceCollection services) =>
        services.AddSingleton<PushInstruments>().AddHostedService<NotificationCleanUp>();

    /// <summary>What silos and servers have in common: keys, rules for endpoints, and the sender.</summary>
    public static IServiceCollection AddPushSending(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        return services
            .AddSingleton<VapidKeys>()
            .AddSingleton<PushEndpointRules>()
            .AddSingleton<IPushNetwork, PushNetwork>()
            .AddSingleton<IPushSender, PushSender>()
            .AddHostedService<VapidSubjectCheck>();
    }
}
