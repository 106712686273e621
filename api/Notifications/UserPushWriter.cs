namespace Actors.Api.Notifications;

/// <summary>Converts a user grain's live updates into SignalR messages.</summary>
internal sealed class UserPushWriter : IPushWriter
{
    private static readonly SerializedHubMessage s_missed = HubMessages.CreateInvocation("Missed", true);

    public SerializedHubMessage? ReloadMessage => s_missed;

    public ValueTask<SerializedHubMessage?> WriteAsync(Push push) =>
        ValueTask.FromResult(
            push switch
            {
                NotificationPush { Notification: var notification } => HubMessages.CreateInvocation(
                    "Notification",
                    NotificationBody.Create(notification)
                ),
                UnreadPush { Count: var count } => HubMessages.CreateInvocation("Unread", count),
                RemovedPush { Notification: var notification } => HubMessages.CreateInvocation("Removed", notification),
                _ => null,
            }
        );
}
