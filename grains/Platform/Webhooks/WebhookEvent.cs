using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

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

    /// <summary>The most records that one event reports.</summary>
    public const int MaxItems = 1_000;

    internal static JsonSerializerOptions Json { get; } =
        new(JsonSerializerDefaults.Web)
        {
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
            Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        };

    /// <summary>The campaign that a limited webhook must have. Null if the caller has applied the limits.</summary>
    public string? Campaign { get; init; }

    /// <summary>The number of its records, if <see cref="WebhookJoiner"/> may join it with others. Otherwise 0.</summary>
    public int OpenItems { get; init; }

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
        return new(id, type, ColumnTypes.ToTicks(time), JsonSerializer.Serialize(payload, Json));
    }
}
