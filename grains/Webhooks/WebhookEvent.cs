using System.Text.Encodings.Web;
using Actors.Notifications;
using Actors.Permits;
using Actors.Printing;

namespace Actors.Webhooks;

/// <summary>An event as it is posted. Its body is a public contract (docs/how-to/webhooks.md) and holds nothing that opens something.</summary>
/// <param name="Id">The header <c>webhook-id</c>; the same fact always has the same.</param>
/// <param name="At">When it was recorded, as a column has it: the order of deliveries.</param>
internal sealed record WebhookEvent(string Id, string Type, long At, string Body)
{
    public const string FirstEntry = "tally.first_entry";
    public const string Conflict = "tally.conflict";
    public const string Printed = "print.printed";
    public const string MeetingEnded = "meeting.ended";
    public const string MessageFailed = "message.failed";
    public const string AlertOpened = "alert.opened";

    /// <summary>Sent when the staff asks for it; it needs no subscription.</summary>
    public const string Test = "webhook.test";

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>What a hook can subscribe to.</summary>
    public static ImmutableArray<string> Types { get; } =
    [FirstEntry, Conflict, Printed, MeetingEnded, MessageFailed, AlertOpened];

    /// <param name="fact">What tells it from all other events of its type. It is hashed, so it may contain a key.</param>
    public static WebhookEvent Of(string type, string fact, DateTimeOffset time, object data) =>
        new(
            "msg_" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{type} {fact}")).AsSpan(0, 16)),
            type,
            ColumnTypes.Number(time),
            JsonSerializer.Serialize(
                new
                {
                    type,
                    timestamp = time.ToUniversalTime(),
                    data,
                },
                s_json
            )
        );

    public static WebhookEvent OfPrint(PrintFact print) =>
        Of(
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

    /// <summary>The events of those deliveries that were given up.</summary>
    public static WebhookEvent[] OfDeliveries(IEnumerable<(string User, DeliveryResult Result)> deliveries) =>
        [
            .. from delivery in deliveries
            let result = delivery.Result
            where
                result
                    is {
                        Kind: DeliveryKind.Show,
                        State: DeliveryState.Failed or DeliveryState.Expired or DeliveryState.Gone
                    }
            select OfDelivery(result.Notification, delivery.User, result.Device, result.State, result.At),
        ];

    public static WebhookEvent OfDelivery(
        string notification,
        string user,
        string device,
        DeliveryState state,
        DateTimeOffset now
    )
    {
        // the id of a meeting's reminder opens the personal link in it
        var isReminder = notification.Length == 40 && notification.StartsWith("meeting-", StringComparison.Ordinal);
        var message = isReminder ? null : NotificationIds.MessageOf(notification);
        return Of(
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

    /// <summary>The events of the alerts that a change of a dossier opens.</summary>
    public static WebhookEvent[] OfAlerts(StoredDossier? before, StoredDossier after) =>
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
            select Of(AlertOpened, $"{data.dossier} {data.code} {alert.OpenedAt.UtcTicks}", alert.OpenedAt, data),
        ];
}
