using System.Text.Encodings.Web;
using Actors.Notifications;
using Actors.Permits;
using Actors.Printing;

namespace Actors.Webhooks;

/// <summary>
/// An event to deliver to webhooks. The body is a public contract (docs/how-to/webhooks.md) and must not contain
/// credentials.
/// </summary>
/// <param name="Id">The <c>webhook-id</c> header. It is deterministic, so that duplicates can be detected.</param>
/// <param name="At">The time of the event in its database representation. Deliveries are ordered by it.</param>
internal sealed record WebhookEvent(string Id, string Type, long At, string Body)
{
    public const string FirstEntry = "tally.first_entry";
    public const string Conflict = "tally.conflict";
    public const string Printed = "print.printed";
    public const string MeetingEnded = "meeting.ended";
    public const string MessageFailed = "message.failed";
    public const string AlertOpened = "alert.opened";

    /// <summary>The test event, which staff send on demand. It needs no subscription.</summary>
    public const string Test = "webhook.test";

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The event types that a webhook can subscribe to.</summary>
    public static ImmutableArray<string> Types { get; } =
    [FirstEntry, Conflict, Printed, MeetingEnded, MessageFailed, AlertOpened];

    /// <summary>Creates an event with a deterministic ID.</summary>
    /// <param name="uniqueKey">Identifies the event within its type. It is hashed, so it may contain a secret.</param>
    public static WebhookEvent Create(string type, string uniqueKey, DateTimeOffset time, object data)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{type} {uniqueKey}"));
        var id = "msg_" + Convert.ToHexStringLower(hash.AsSpan(0, 16));
        var payload = new
        {
            type,
            timestamp = time.ToUniversalTime(),
            data,
        };
        return new(id, type, ColumnTypes.ToTicks(time), JsonSerializer.Serialize(payload, s_json));
    }

    public static WebhookEvent FromPrint(PrintFact print) =>
        Create(
            Printed,
            $"{print.Id}",
            print.At,
            new
            {
                print.Terminal,
                print.Member,
                print.Sheets,
            }
        );

    /// <summary>Creates an event for each notification delivery that failed permanently.</summary>
    public static WebhookEvent[] FromDeliveries(IEnumerable<(string User, DeliveryResult Result)> deliveries) =>
        [
            .. from delivery in deliveries
            let result = delivery.Result
            where
                result
                    is {
                        Kind: DeliveryKind.Show,
                        State: DeliveryState.Failed or DeliveryState.Expired or DeliveryState.Gone
                    }
            select FromDelivery(result.Notification, delivery.User, result.Device, result.State, result.At),
        ];

    public static WebhookEvent FromDelivery(
        string notification,
        string user,
        string device,
        DeliveryState state,
        DateTimeOffset now
    )
    {
        // Omit the ID of a meeting reminder, because it gives access to the personal join link in the reminder.
        var isReminder = notification.Length == 40 && notification.StartsWith("meeting-", StringComparison.Ordinal);
        var message = isReminder ? null : NotificationIds.GetMessageId(notification);
        return Create(
            MessageFailed,
            $"{notification} {device}",
            now,
            new
            {
                message,
                user,
                device,
                state = state.ToString().ToLowerInvariant(),
            }
        );
    }

    /// <summary>Creates an event for each alert that a change to a dossier opened.</summary>
    public static WebhookEvent[] FromAlerts(StoredDossier? before, StoredDossier after) =>
        [
            .. from alert in after.Alerts
            where
                alert.ClosedAt is null
                && before?.Alerts.Any(old => old.Code == alert.Code && old.ClosedAt is null) is not true
            let data = new
            {
                dossier = alert.Key,
                code = (int)alert.Code,
                text = AlertTexts.French(alert.Code),
                alert.Group,
            }
            select Create(AlertOpened, $"{data.dossier} {data.code} {alert.OpenedAt.UtcTicks}", alert.OpenedAt, data),
        ];
}
