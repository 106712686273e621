using Actors.Meetings;
using Actors.Notifications;
using Actors.Operations;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;
using Actors.Webhooks;

namespace Actors;

/// <summary>Registers all capabilities. A new capability is added here.</summary>
public static class CapabilityServiceCollectionExtensions
{
    /// <summary>Adds the stores of all capabilities. Call it after registering the database.</summary>
    public static IServiceCollection AddCapabilityStores(this IServiceCollection services) =>
        services
            .AddTallyingStores()
            .AddPrintingStores()
            .AddMeetingStores()
            .AddNotificationStores()
            .AddPermitStores()
            .AddWebhookStores()
            .AddSingleton<StatusStore>();

    /// <summary>Adds what the grains and background jobs of all capabilities need in a silo.</summary>
    public static void AddCapabilities(this IServiceCollection services)
    {
        services.AddTallying();
        services.AddPrinting();
        services.AddMeetings();
        services.AddNotifications();
        services.AddPermits();
        services.AddWebhooks();
    }
}
