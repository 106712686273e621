using Actors.Http;
using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Notifications;

/// <summary>Registers the settings, stores and jobs for notifications.</summary>
public sealed class NotificationsGrainModule : IGrainModule
{
    public static ProductModule Product { get; } = new("notifications");

    public ModuleSchema Schema { get; } =
        new("notifications", typeof(NotificationsGrainModule).Assembly)
        {
            Rebuilds = [MessageSearchRebuild.Rebuild, NotificationTotalsRebuild.Rebuild],
            Withdrawals = NotificationsRestoreKinds.Withdrawals,
            Losses = NotificationsRestoreKinds.Losses,
        };

    ProductModule IGrainModule.Product => Product;

    public void AddSettings(SettingsCatalog settings) =>
        settings
            .Add<PushOptions>()
            .AddRemovedSettings(
                "Push:Demo",
                "Push:FanOut",
                "Push:GiveUpAfter",
                "Push:MaxDevices",
                "Push:MaxRetryDelay",
                "Push:RetryDelay",
                "Push:SweepInterval",
                "Push:Window"
            )
            .AddIgnoredSetting("PWA_VAPID_CLAIMS", "Set Push:Subject to the address in its sub claim.")
            .AddIgnoredSetting("PUSH_NOTIFICATIONS_SETTINGS", "Set Push:PublicKey, Push:PrivateKey and Push:Subject.");

    public void AddSiloServices(IServiceCollection services) =>
        services
            .AddSingleton<PushInstruments>()
            .AddHostedService<PushMetricsPublisher>()
            .AddHostedService<NotificationSweep>()
            .AddSingleton<MessageCleanUp>()
            .AddHostedService<NotificationCleanUp>();

    public void AddServices(IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        services
            .AddSingleton<VapidKeyProvider>()
            .AddSingleton<VapidContact>()
            .AddSingleton<PushEndpointRules>()
            .AddOutboundConnections()
            .AddSingleton<IPushSender, PushSender>()
            .AddHostedService<VapidSubjectCheck>();
    }

    public void AddStores(IServiceCollection services) =>
        services
            .AddSingleton(new MaskedPrefixes("/sample/device/", "user/user:", "group/group:", "message/message:"))
            .AddSingleton<WebhookEventType>(DeliveryWebhookEvents.Failed)
            .AddSingleton<WebhookEventType>(DeliveryWebhookEvents.Unreached)
            .AddSingleton(NotificationSecrets.UserTokenKeys)
            .AddSingleton(NotificationSecrets.VapidKey)
            .AddSingleton<MessageStore>()
            .AddSingleton<MessageSchedule>()
            .AddSingleton<ScheduledMessageStore>()
            .AddSingleton<UnreachedReporter>()
            .AddSingleton<EveryoneInbox>()
            .AddSingleton<NotificationStore>()
            .AddSingleton<PushHistory>()
            .AddSingleton<PushDirectory>()
            .AddSingleton<NotificationTotals>()
            .AddSingleton<DeliveryQueueStore>()
            .AddSingleton<DeviceDeliveryStore>()
            .AddSingleton<DeliveryReader>()
            .AddSingleton<EndpointOwnerStore>()
            .AddSingleton<GroupStore>()
            .AddSingleton<TopicStore>()
            .AddSingleton<PublicDeviceStore>()
            .AddSingleton<BroadcastStore>()
            .AddSingleton<PushUserStore>()
            .AddSingleton<UserDataStore>()
            .AddSingleton<IPersonalDataHandler, NotificationUserHandler>()
            .AddSingleton<BulkMessageStore>()
            .AddSingleton<IPersonalDataHandler, BulkMessageHandler>()
            .AddSingleton(NotificationRetention.Notifications)
            .AddSingleton(NotificationRetention.Deliveries)
            .AddSingleton(NotificationRetention.Users)
            .AddSingleton(NotificationRetention.GroupMembers);
}
