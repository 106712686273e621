using System.Buffers.Text;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using Actors.Notifications;

namespace Actors.Bench.Notifications;

/// <summary>
/// Simulates a portal (a website that sends notifications through Actors) and its users, with one subscribed browser
/// per user.
/// </summary>
internal sealed class PushAudience(ApiProcess server, PushSink sink) : IDisposable
{
    private const int AuthSecretBytes = 16;
    private const int ConcurrentRequests = 64;

    private readonly HttpClient _http = server.CreateClient();
    private readonly SubscriptionKeys _keys = CreateSubscriptionKeys();

    /// <summary>Returns the ID of the user with this number.</summary>
    public static string GetUserId(int number) => string.Create(CultureInfo.InvariantCulture, $"user-{number}");

    /// <summary>Subscribes one browser per user, for <paramref name="users"/> users.</summary>
    public Task SubscribeAsync(int users) =>
        Parallel.ForAsync(
            0,
            users,
            new ParallelOptions { MaxDegreeOfParallelism = ConcurrentRequests },
            async (number, _) => await SubscribeAsync(GetUserId(number), sink.GetEndpoint(number))
        );

    /// <summary>Subscribes a browser of a user.</summary>
    public async Task SubscribeAsync(string user, Uri endpoint)
    {
        using var minted = await _http.PostAsync(new Uri($"/api/users/{user}/tokens", UriKind.Relative), content: null);
        minted.EnsureSuccessStatusCode();
        var token = (await minted.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("token").GetString();
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri("/push/subscriptions", UriKind.Relative))
        {
            Headers = { Authorization = new AuthenticationHeaderValue("Bearer", token) },
            Content = JsonContent.Create(new { endpoint, keys = _keys }),
        };
        using var response = await _http.SendAsync(request);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Sends a notification and returns once it is stored durably.</summary>
    public async Task SendNotificationAsync(object message)
    {
        using var response = await _http.PostAsJsonAsync(new Uri("/api/notifications", UriKind.Relative), message);
        response.EnsureSuccessStatusCode();
    }

    public void Dispose() => _http.Dispose();

    /// <summary>
    /// Creates one set of subscription keys for all browsers. Sharing them does not affect the results, because
    /// encryption costs the same for any key.
    /// </summary>
    public static SubscriptionKeys CreateSubscriptionKeys()
    {
        using var device = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        var point = EcPoints.Encode(device.ExportParameters(includePrivateParameters: false).Q);
        return new(
            Base64Url.EncodeToString(point),
            Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(AuthSecretBytes))
        );
    }

    /// <summary>The keys of a subscription, in base64url.</summary>
    internal sealed record SubscriptionKeys(string P256dh, string Auth);
}
