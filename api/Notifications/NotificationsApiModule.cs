using System.CommandLine;
using Actors.Api.Reports;
using Actors.Api.Samples;
using Actors.Api.StaffConsole.Administration;
using Actors.Api.StaffConsole.Notifications;

namespace Actors.Api.Notifications;

/// <summary>Registers the notification services and endpoints in the API process.</summary>
public sealed class NotificationsApiModule : IApiModule
{
    public IGrainModule Grains { get; } = new NotificationsGrainModule();

    public ModuleAccess Access => PushScopes.Access;

    public IEnumerable<Command> Commands => [new VapidCommand()];

    public IReadOnlyList<SettingTopic> SettingTopics => NotificationsSettingTexts.Topics;

    public IReadOnlyList<AuditAction> AuditActions => AuditAction.ListDeclaredIn(typeof(PushAudit));

    public void AddServices(IServiceCollection services)
    {
        services.AddValidation();
        services.AddSingleton<IModuleSample, NotificationsSample>();
        services.AddSingleton<UserTokenKeys>();
        services.AddSingleton<UserTokens>();
        services.AddSingleton<NotificationService>();
        // Other sites import these scripts as modules, which requires CORS.
        services.AddSingleton(new CrossOriginFolder("/push/"));
        services.AddSingleton<PushHistoryService>();
        services.AddSingleton<IModuleReport, NotificationsReport>();
        services.AddSingleton<MessageStopService>();
        services.AddSingleton<MessageScheduleService>();
        services.AddSingleton<SeriesReader>();
        services.AddHostedService<SeriesTimeZoneJob>();
        services.AddSingleton<TopicService>();
        services.AddSingleton<TopicSubscriptionService>();
        services.AddSingleton<IStartPageSection, NewsSection>();
        services.AddSingleton<PublikNotificationService>();
        services.AddNotificationsConsole();
        services.AddNotificationsOperations();
        services.AddSingleton<ICredentialValidator, UserCredentialValidator>();
        services.AddSingleton(UserTokenAuthentication.Scheme);
        services.AddSingleton(new ApiTopic("notifications"));
    }

    public void UseAuthentication(WebApplication app) => app.UseUserAuthentication();

    public void MapEndpoints(IEndpointRouteBuilder app)
    {
        var routes = app.MapGroup("").WithTags("Notifications");
        routes.MapDevices();
        routes.MapNotificationList();
        routes.MapPortal();
        routes.MapPublikNotifications();
        routes.MapGroups();
        routes.MapTopics();
        routes.MapNews();
        routes.MapPushServices();
        routes.MapPushHistory();
        app.MapPushTest();
        app.MapSampleDevice();
        app.MapPage("/notifications", "notifications.html");
        // The hub rejects device tokens, because devices receive their notifications through Web Push.
        app.MapLimitedHub<NotificationsHub>("/hubs/notifications", http => http.GetUserCaller().User)
            .WithMetadata(new RequiresUser());
    }

    public void MapPermanentEndpoints(IEndpointRouteBuilder app)
    {
        app.MapUserTokenKey();
    }
}
