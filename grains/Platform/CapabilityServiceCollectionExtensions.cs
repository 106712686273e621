using Actors.Meetings;
using Actors.Notifications;
using Actors.Operations;
using Actors.Permits;
using Actors.Printing;
using Actors.Privacy;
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
            .AddPrivacyStores()
            .AddStaffPrivacy()
            .AddTallyingStores()
            .AddPrintingStores()
            .AddMeetingStores()
            .AddNotificationStores()
            .AddPermitStores()
            .AddWebhookStores()
            .AddSharedRetentionRules()
            .AddSingleton<StatusStore>();

    /// <summary>Adds the services that grains and background jobs need in a silo, for all capabilities.</summary>
    public static void AddCapabilities(this IServiceCollection services)
    {
        services.AddSingleton(MemoryBudget.ForCurrentProcess());
        services.AddSingleton<ActivationLimiter>();
        services.AddPrivacy();
        services.AddHostedService<StaffCleanUp>();
        services.AddTallying();
        services.AddPrinting();
        services.AddMeetings();
        services.AddNotifications();
        services.AddPermits();
        services.AddWebhooks();
        services.AddSharedDataCleanUp();
    }
}
