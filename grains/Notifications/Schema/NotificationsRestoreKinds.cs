namespace Actors.Notifications;

/// <summary>What a restore keeps and counts of subscriptions and messages.</summary>
internal static class NotificationsRestoreKinds
{
    /// <summary>Marks waiting deliveries as "subscription gone". A condition on the device must follow.</summary>
    private static readonly string s_cancelDeliveriesSql =
        $"UPDATE push_delivery SET state = {(int)DeliveryState.Gone} WHERE {DeliverySql.IsWaiting}";

    private static readonly ComparedTable s_users = ComparedTable.ForState(UserState.Name);
    private static readonly ComparedTable s_publicDevices = new("push_public_device", "id");
    private static readonly ComparedTable s_messages = new("push_message", "id", "stopped, withdrawn, done, edited_at");

    public static IReadOnlyList<RestoreKind> Withdrawals { get; } =
    [
        new("unsubscribed-users", Translatable("users who removed or muted a device"), [s_users], KeepOptOutsAsync)
        {
            IsInferred = true,
        },
        RestoreKind.FromDeletions(
            "unsubscribed-devices",
            Translatable("unsubscribed browsers"),
            s_publicDevices,
            $"""
            {s_cancelDeliveriesSql} AND user_id = '' AND device NOT IN (SELECT id FROM push_public_device);
            UPDATE push_delivery SET endpoint = ''
            WHERE user_id = '' AND device NOT IN (SELECT id FROM push_public_device);
            DELETE FROM push_topic_device WHERE device NOT IN (SELECT id FROM push_public_device)
            """
        ),
        RestoreKind.FromDeletions("deleted-topics", Translatable("deleted topics"), new("push_topic", "id")),
        RestoreKind.FromDeletions(
            "unsubscribed-topics",
            Translatable("ended subscriptions to a topic"),
            new("push_topic_device", "topic_id, device"),
            PublicDeviceStore.CancelUnsubscribedSql
        ),
        RestoreKind.FromDeletions(
            "removed-group-members",
            Translatable("users who were removed from a group"),
            new("push_group_member", "group_id, user_id")
        ),
        RestoreKind.FromSql(
            "stopped-messages",
            Translatable("stopped or withdrawn notifications"),
            s_messages,
            """
            UPDATE push_message AS own SET stopped = own.stopped OR other.stopped, done = own.done OR other.stopped,
              withdrawn = own.withdrawn OR other.withdrawn
            FROM replaced.push_message other
            WHERE other.id = own.id AND (other.stopped > own.stopped OR other.withdrawn > own.withdrawn)
            """,
            // A message that was withdrawn after its last delivery was not stopped, but has work left in the backup.
            $"""
            UPDATE push_message SET stopped = TRUE
            WHERE withdrawn AND (NOT done OR EXISTS (
              SELECT 1 FROM push_delivery d
              WHERE d.message = push_message.id AND d.{DeliverySql.IsWaiting}))
            """
        ),
        RestoreKind.FromSql(
            "deleted-messages",
            Translatable("deleted notifications that were still to be sent"),
            s_messages,
            """
            UPDATE push_message SET stopped = TRUE, done = TRUE
            WHERE NOT done AND id NOT IN (SELECT id FROM replaced.push_message)
            """,
            $"""
            DELETE FROM push_message
            WHERE series IS NOT NULL AND NOT started AND id NOT IN (SELECT id FROM replaced.push_message);
            {MessageSchedule.DeleteEmptySeriesSql}
            """
        ) with
        {
            IsInferred = true,
        },
        RestoreKind.FromSql(
            "sent-messages",
            Translatable("scheduled notifications that were already sent"),
            s_messages,
            """
            UPDATE push_message SET done = TRUE, started = TRUE, purged = TRUE
            WHERE NOT done AND NOT started AND (due > created OR series IS NOT NULL)
              AND id IN (SELECT id FROM replaced.push_message WHERE done)
            """
        ),
    ];

    public static IReadOnlyList<RestoreKind> Losses { get; } =
    [
        RestoreKind.FromAdditions("push-messages", Translatable("notifications"), s_messages),
        new("edited-messages", Translatable("changes to scheduled notifications"), [s_messages], CountEditsAsync),
        RestoreKind.FromAdditions("public-devices", Translatable("subscribed browsers"), s_publicDevices),
    ];

    private static async Task<int> CountEditsAsync(RestoreComparison comparison)
    {
        var counts = await comparison.ListAsync<int>(
            """
            SELECT count(*) FROM push_message own JOIN replaced.push_message other ON other.id = own.id
            WHERE NOT other.done AND (other.edited_at > coalesce(own.edited_at, 0) OR own.stopped > other.stopped)
            """
        );
        return counts[0];
    }

    private static async Task<int> KeepOptOutsAsync(RestoreComparison comparison)
    {
        var count = 0;
        List<string> removed = [];
        List<string> switchedOff = [];
        foreach (var pair in await comparison.ReadStatesAsync<UserState>(s_users))
        {
            if (pair.Restored is not { } user)
            {
                continue;
            }

            var later = pair.Replaced ?? new UserState();
            List<StoredDevice> devices = [.. user.Devices.Join(later.Devices, GetId, GetId, Restrict)];
            var preferences = AddMutedOrigins(user.Preferences, later.Preferences);
            if (devices.SequenceEqual(user.Devices) && preferences == user.Preferences)
            {
                continue;
            }

            await comparison.WriteStateAsync(
                s_users,
                pair.Key,
                user with
                {
                    Devices = devices,
                    Preferences = preferences,
                }
            );
            removed.AddRange(user.Devices.Select(GetId).Except(devices.Select(GetId)));
            switchedOff.AddRange(devices.Where(device => device.IsOff).Select(GetId));
            count++;
        }

        await comparison.ExecuteAsync(
            $"""
            {s_cancelDeliveriesSql} AND device IN (SELECT value FROM json_each(@silent));
            DELETE FROM push_subscriber WHERE device IN (SELECT value FROM json_each(@removed))
            """,
            new { silent = ColumnTypes.ToJson(removed.Concat(switchedOff)), removed = ColumnTypes.ToJson(removed) }
        );
        return count;

        static string GetId(StoredDevice device) => device.Id;
    }

    private static StoredDevice Restrict(StoredDevice device, StoredDevice later) =>
        device with
        {
            IsOff = device.IsOff || later.IsOff,
            Preferences = AddMutedOrigins(device.Preferences, later.Preferences),
        };

    private static PushPreferences? AddMutedOrigins(PushPreferences? preferences, PushPreferences? later)
    {
        var muted = preferences?.MutedOrigins ?? [];
        var added = (later?.MutedOrigins ?? []).Except(muted, StringComparer.Ordinal).ToList();
        return added.Count == 0 ? preferences : new([.. muted, .. added], preferences?.Quiet);
    }
}
