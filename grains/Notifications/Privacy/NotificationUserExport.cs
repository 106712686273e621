using Actors.Privacy;

namespace Actors.Notifications;

/// <summary>Builds the sections of a notification user's export.</summary>
/// <remarks>
/// Push endpoints and their keys are credentials. So are a message's ID and links, as <see cref="PushHistory"/>
/// explains. All of them are left out.
/// </remarks>
internal static class NotificationUserExport
{
    public static PersonalDataSection FromPreferences(string user, PushPreferences preferences)
    {
        PersonalDataField[] fields =
        [
            new("user", Translatable("User ID"), user),
            .. DescribePreferences(preferences.MutedOrigins, preferences.Quiet),
        ];
        return new PersonalDataSection("preferences", Translatable("Notification preferences"), [fields]);
    }

    public static PersonalDataSection FromDevices(ImmutableArray<DeviceInfo> devices) =>
        CreateSection("devices", Translatable("Devices"), devices, device =>
            [
                new("id", Translatable("Device"), device.Id),
                new("name", Translatable("Name"), device.Name),
                new("browser", Translatable("Browser"), device.Label),
                new("service", Translatable("Push service"), device.Origin),
                new("registeredAt", Translatable("Registered"), device.Created),
                new("isOn", Translatable("Switched on"), device.IsOn),
                new("lastDeliveryAt", Translatable("Last delivery"), device.LastSuccess),
                .. DescribePreferences(device.MutedOrigins, device.Quiet),
            ]
        );

    public static PersonalDataSection FromGroups(ImmutableArray<UserGroupRow> groups) =>
        CreateSection("groups", Translatable("Groups"), groups, group =>
            [new("group", Translatable("Group"), group.GroupId), new("addedAt", Translatable("Since"), group.Added)]
        );

    public static PersonalDataSection FromNotifications(string user, ImmutableArray<UserNotificationRow> rows) =>
        CreateSection("notifications", Translatable("Notifications"), rows, row =>
            [
                new("createdAt", Translatable("Date"), row.Created),
                .. DescribeContent(user, row.Content),
                new("readAt", Translatable("Read on"), row.MarkedAt),
                new("isDismissed", Translatable("Removed from the list"), row.Mark is NotificationMark.Forgotten),
            ]
        );

    public static PersonalDataSection FromScheduledMessages(string user, ImmutableArray<ScheduledMessageRow> rows) =>
        CreateSection("scheduledMessages", Translatable("Scheduled messages"), rows, row =>
            [new("dueAt", Translatable("Date"), row.Due), .. DescribeContent(user, row.Content)]
        );

    public static PersonalDataSection FromDeliveries(ImmutableArray<UserDeliveryRow> rows) =>
        CreateSection("deliveries", Translatable("Deliveries to devices"), rows, row =>
            [
                new("queuedAt", Translatable("Date"), row.Queued),
                new("device", Translatable("Device"), row.Device),
                new("service", Translatable("Push service"), row.Origin),
                new("state", Translatable("State"), row.State.ToString().ToLowerInvariant(), DescribeState(row.State)),
                new("lastAttemptAt", Translatable("Last attempt"), row.LastAttempt),
                new("shownAt", Translatable("Shown on"), row.ShownAt),
            ]
        );

    private static PersonalDataSection CreateSection<T>(
        string name,
        LocalizableText title,
        ImmutableArray<T> rows,
        Func<T, PersonalDataField[]> describe
    ) =>
        new(
            name,
            title,
            [.. rows.Take(PersonalDataSection.MaxItems).Select(describe)],
            IsTruncated: rows.Length > PersonalDataSection.MaxItems
        );

    private static PersonalDataField[] DescribePreferences(ImmutableArray<string> mutedOrigins, QuietHours? quiet)
    {
        var hours = quiet is null ? null : $"{FormatTime(quiet.From)}–{FormatTime(quiet.To)} {quiet.TimeZone}";
        return
        [
            new("mutedSenders", Translatable("Muted senders"), string.Join(", ", mutedOrigins)),
            new("quietHours", Translatable("Quiet hours"), hours),
        ];
    }

    public static PersonalDataField[] DescribeContent(string? user, byte[] stored)
    {
        // A message to a personal printer's user contains a PIN in its body.
        var content = NotificationContentCodec.DecodeOrNull(stored);
        return
        [
            new("sender", Translatable("Sender"), content?.Origin),
            new("title", Translatable("Title"), content?.Summary),
            new("body", Translatable("Message"), ReservedUserIds.IsReserved(user) ? null : content?.Body),
        ];
    }

    private static LocalizableText DescribeState(DeliveryState state) =>
        state switch
        {
            DeliveryState.Pending or DeliveryState.Retrying => Translatable("waiting"),
            DeliveryState.Sent => Translatable("sent"),
            DeliveryState.Failed => Translatable("failed"),
            DeliveryState.Expired => Translatable("expired"),
            DeliveryState.Read => Translatable("read before it was sent"),
            DeliveryState.Gone => Translatable("unsubscribed"),
            _ => Translatable("unknown"),
        };

    private static string FormatTime(int minutes) => $"{minutes / 60:00}:{minutes % 60:00}";
}
