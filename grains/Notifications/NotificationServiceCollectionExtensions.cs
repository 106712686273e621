using Actors.Http;
using Actors.Privacy;

namespace Actors.Notifications;

/// <summary>Registers the notification services.</summary>
public static class NotificationServiceCollectionExtensions
{
    /// <summary>
    /// Adds the metrics and background jobs to a silo. The host must also register the options, the storage and
    /// <see cref="IPushSender"/>.
    /// </summary>
    internal static IServiceCollection AddNotifications(this IServiceCollection services) =>
        services
            .AddSingleton<PushInstruments>()
            .AddHostedService<PushMetricsPublisher>()
            .AddHostedService<NotificationSweep>()
            .AddHostedService<NotificationCleanUp>();

    /// <summary>Adds the Web Push services that both silos and API processes need.</summary>
    public static IServiceCollection AddPushSending(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        return services
            .AddSingleton<VapidKeyProvider>()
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
            .AddSingleton<GroupStore>()
            .AddSingleton<PushUserStore>()
            .AddSingleton<UserDataStore>()
            .AddSingleton<IPersonalDataHandler, NotificationUserHandler>()
            .AddSingleton(NotificationRetention.Notifications)
            .AddSingleton(NotificationRetention.Deliveries)
            .AddSingleton(NotificationRetention.Users)
            .AddSingleton(NotificationRetention.GroupMembers);
}
