using System.Text.Encodings.Web;

namespace Actors.Webhooks;

/// <summary>
/// An event to deliver to webhooks. The body is a public contract (docs/how-to/webhooks.md) and must not contain
/// credentials.
/// </summary>
/// <param name="Id">The <c>webhook-id</c> header. It is deterministic, so that duplicates can be detected.</param>
/// <param name="At">The time of the event, in ticks since the Unix epoch. Deliveries are ordered by it.</param>
public sealed record WebhookEvent(string Id, string Type, long At, string Body)
{
    /// <summary>The type of the test event that staff can send. A webhook need not subscribe to it.</summary>
    public const string TestType = "webhook.test";

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Creates an event with a deterministic ID.</summary>
    /// <param name="uniqueKey">Identifies the event within its type. It is hashed, so it may contain a secret.</param>
    public static WebhookEvent Create(string type, string uniqueKey, DateTimeOffset time, object data)
    {
        var id = "msg_" + TextHash.ToHex($"{type} {uniqueKey}", bytes: 16);
        var payload = new
        {
            type,
            timestamp = time.ToUniversalTime(),
            data,
        };
        return new(id, type, ColumnTypes.ToTicks(time), JsonSerializer.Serialize(payload, s_json));
    }
}
