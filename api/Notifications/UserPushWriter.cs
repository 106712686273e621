namespace Actors.Api.Notifications;

/// <summary>Converts a user grain's live updates into SignalR messages.</summary>
internal sealed class UserPushWriter : IPushWriter
{
    private static readonly SerializedHubMessage s_reloadMessage = HubMessages.CreateInvocation("Missed", true);

    public SerializedHubMessage? ReloadMessage => s_reloadMessage;

    public ValueTask<SerializedHubMessage?> SerializeAsync(Push push) =>
        ValueTask.FromResult(
            push switch
            {
                NotificationPush { Notification: var notification } => HubMessages.CreateInvocation(
                    "Notification",
                    NotificationResponse.Create(notification)
                ),
                UnreadCountPush { Count: var count } => HubMessages.CreateInvocation("Unread", count),
                DevicesChangedPush { Count: var count } => HubMessages.CreateInvocation("Devices", count),
                NotificationRemovedPush { Notification: var notification } => HubMessages.CreateInvocation(
                    "Removed",
                    notification
                ),
                _ => null,
            }
        );
}
