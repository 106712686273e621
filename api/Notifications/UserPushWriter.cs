namespace Actors.Api.Notifications;

/// <summary>Converts the updates that a user grain publishes to SignalR messages.</summary>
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
