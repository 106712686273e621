using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Notifications;

/// <summary>
/// The SignalR hub that keeps a user's open pages up to date (docs/reference/module-hubs.md). It sends
/// <c>Notification</c>, <c>Unread</c>, <c>Removed</c> and <c>Devices</c> messages. It sends <c>Missed</c> when a page
/// must reload its list.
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
            !NotificationIds.IsValid(id ?? "")
            || await User.MarkNotificationAsync(id!, mark) is NotificationStatus.Unknown
        )
        {
            throw HubProblems.CreateException(PushProblems.NotificationUnknown);
        }
    }
}
