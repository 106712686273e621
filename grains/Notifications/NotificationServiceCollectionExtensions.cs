using Actors.Http;

namespace Actors.Notifications;

/// <summary>Registers the notification services.</summary>
public static class NotificationServiceCollectionExtensions
{
    /// <summary>Adds the metrics and the jobs to a silo. The host must add options, storage and the sender.</summary>
    internal static IServiceCollection AddNotifications(this IServiceCollection services) =>
        services
            .AddSingleton<PushInstruments>()
            .AddHostedService<PushMetricsPublisher>()
            .AddHostedService<NotificationSweep>()
            .AddHostedService<NotificationCleanUp>();

    /// <summary>Adds the services that silos and API processes share: keys, endpoint rules and the sender.</summary>
    public static IServiceCollection AddPushSending(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        return services
            .AddSingleton<VapidKeys>()
            .AddSingleton<PushEndpointRules>()
            .AddSingleton<INetwork, SocketNetwork>()
            .AddSingleton<IPushSender, PushSender>()
            .AddHostedService<VapidSubjectCheck>();
    }

    /// <summary>Adds the stores, which every process needs. Call it after registering the database.</summary>
    internal static IServiceCollection AddNotificationStores(this IServiceCollection services) =>
        services
            .AddSingleton<MessageStore>()
            .AddSingleton<NotificationStore>()
            .AddSingleton<PushHistory>()
            .AddSingleton<DeliveryStore>()
            .AddSingleton<GroupStore>();
}
