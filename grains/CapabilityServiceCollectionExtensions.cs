using Actors.Meetings;
using Actors.Notifications;
using Actors.Operations;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;
using Actors.Webhooks;

namespace Actors;

/// <summary>
/// Registers the services of every capability (a feature area, such as tallying or printing). Add new capabilities
/// here.
/// </summary>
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
