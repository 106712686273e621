using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Notifications;

/// <summary>Registers the notification services and endpoints in the API process.</summary>
internal static class NotificationsExtensions
{
    public static void AddNotificationsServices(this IServiceCollection services)
    {
        services.AddPushSending();
        services.AddSingleton<UserTokens>();
        services.AddSingleton<NotificationService>();
        services.AddSingleton<PushHistoryService>();
    }

    public static void MapNotificationsEndpoints(this WebApplication app)
    {
        var routes = app.MapGroup("").WithTags("Notifications");
        routes.MapDevices();
        routes.MapLists();
        routes.MapPortal();
        routes.MapGroups();
        routes.MapServices();
        routes.MapPushHistory();
        app.MapPage("/notifications", "notifications.html");
        // The hub rejects device tokens, because devices receive their notifications through Web Push.
        app.MapLimitedHub<NotificationsHub>("/hubs/notifications").WithMetadata(new RequiredUser());
    }
}

/// <summary>
/// The hub for users' open pages (protocols/hubs.md). It sends Notification, Unread and Removed messages, and Missed
/// when a page must reload its list.
/// </summary>
internal sealed class NotificationsHub(PushGroups groups, IGrainFactory grains) : Microsoft.AspNetCore.SignalR.Hub
{
    private IUserGrain User => grains.GetCurrentUserGrain(Context.GetHttpContext()!);

    public override Task OnConnectedAsync() =>
        groups.SubscribeAsync(Context.Features.GetRequiredFeature<HubConnectionContext>(), User, new UserPushWriter());

    public override Task OnDisconnectedAsync(Exception? exception) => groups.UnsubscribeAsync(Context.ConnectionId);

    public Task Acknowledge(string id) => MarkAsync(id, NotificationMark.Acknowledged);

    public Task Forget(string id) => MarkAsync(id, NotificationMark.Forgotten);

    private async Task MarkAsync(string id, NotificationMark mark)
    {
        if (
            !Ids.IsNotification(id ?? "")
            || await User.MarkAsync(id!, mark, device: null) is NotificationStatus.Unknown
        )
        {
            throw HubProblems.CreateException(PushProblems.NotificationUnknown);
        }
    }
}

/// <summary>Converts a user grain's pushes to hub messages.</summary>
internal sealed class UserPushWriter : IPushWriter
{
    private static readonly SerializedHubMessage s_missed = HubRecords.Call("Missed", true);

    public SerializedHubMessage? Missed => s_missed;

    public ValueTask<SerializedHubMessage?> WriteAsync(Push push) =>
        ValueTask.FromResult(
            push switch
            {
                NotificationPush { Notification: var notification } => HubRecords.Call(
                    "Notification",
                    NotificationBody.Create(notification)
                ),
                UnreadPush { Count: var count } => HubRecords.Call("Unread", count),
                RemovedPush { Notification: var notification } => HubRecords.Call("Removed", notification),
                _ => null,
            }
        );
}
