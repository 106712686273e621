using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using Actors.Api.Notifications;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>How the push service fails.</summary>
internal enum Outage
{
    Unavailable,
    Throttling,
    Unreachable,
    RejectingKeys,
    RejectingMessages,
}

/// <summary>A request to the push service, and its answer.</summary>
internal sealed record Attempt(DateTimeOffset At, PushMessage Request, PushResponse Response)
{
    public string Endpoint => Request.Endpoint.AbsoluteUri;

    public JsonNode Payload => field ??= JsonNode.Parse(Request.Payload.Span)!;

    public override string ToString() =>
        $"{At:u} {Response.Status} from {Request.Endpoint.Segments[^1]}: {Payload.ToJsonString()}";
}

/// <summary>The browsers' push service. Endpoints and keys are fixed, because they choose the queues.</summary>
internal sealed class SimulatedPushService(TimeProvider time) : IPushSender
{
    public static readonly TimeSpan RetryAfter = TimeSpan.FromMinutes(10);

    /// <summary>The browser's key in the example of RFC 8291.</summary>
    private const string PublicKey =
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";

    private readonly ConcurrentDictionary<Browser, int> _renewals = new();

    public ConcurrentQueue<Attempt> Attempts { get; } = new();

    public Outage? Outage { get; set; }

    public DateTimeOffset RecoveredAt { get; set; } = DateTimeOffset.UnixEpoch;

    public static string GetAuth(string endpoint) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(endpoint)).AsSpan(0, 16));

    public static NewSubscription GetSubscription(string endpoint) => new(endpoint, new(PublicKey, GetAuth(endpoint)));

    public string GetEndpoint(Browser browser) =>
        $"https://fcm.googleapis.com/fcm/send/{browser}-{_renewals.GetValueOrDefault(browser)}";

    /// <summary>Ends a browser's subscription. Its next one has another endpoint.</summary>
    public void EndSubscription(Browser browser) => _renewals[browser] = _renewals.GetValueOrDefault(browser) + 1;

    public bool HasEnded(string endpoint) => Enum.GetValues<Browser>().All(browser => GetEndpoint(browser) != endpoint);

    public async Task<PushResponse> SendAsync(PushMessage message, CancellationToken cancellationToken)
    {
        var sentAt = time.GetUtcNow();

        // A real request never completes synchronously.
        await Task.Yield();
        var response = Outage switch
        {
            Simulation.Outage.Unavailable => new(PushAnswerKind.Retry, 503),
            Simulation.Outage.Throttling => new(PushAnswerKind.Retry, 429, RetryAfter),
            Simulation.Outage.Unreachable => ScriptedPushSender.NoResponse,
            Simulation.Outage.RejectingKeys => new(PushAnswerKind.Refused, 403),
            Simulation.Outage.RejectingMessages => new(PushAnswerKind.Wrong, 400),
            _ when HasEnded(message.Endpoint.AbsoluteUri) => new(PushAnswerKind.Gone, 410),
            _ => ScriptedPushSender.Success,
        };
        Attempts.Enqueue(new(sentAt, message, response));
        return response;
    }
}
