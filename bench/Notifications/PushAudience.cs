using System.Buffers.Text;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using Actors.Notifications;

namespace Actors.Bench.Notifications;

/// <summary>Users of a portal, each with a browser that is subscribed, and what the portal's server sends them.</summary>
internal sealed class PushAudience(ApiProcess server, PushSink sink) : IDisposable
{
    private const int AuthBytes = 16;
    private const int Callers = 64;

    private readonly HttpClient _http = server.CreateClient();
    private readonly object _keys = NewKeys();

    /// <summary>The id of a user.</summary>
    public static string UserOf(int number) => string.Create(CultureInfo.InvariantCulture, $"user-{number}");

    /// <summary>Subscribes a browser for each of so many users.</summary>
    public Task SubscribeAsync(int users) =>
        Parallel.ForAsync(0, users, new ParallelOptions { MaxDegreeOfParallelism = Callers }, async (number, _) =>
            await SubscribeAsync(UserOf(number), sink.EndpointOf(number))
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
        using var answer = await _http.SendAsync(request);
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>Sends a message; returns once the server has it for good.</summary>
    public async Task SendAsync(object message)
    {
        using var answer = await _http.PostAsJsonAsync(new Uri("/api/notifications", UriKind.Relative), message);
        answer.EnsureSuccessStatusCode();
    }

    public void Dispose() => _http.Dispose();

    /// <summary>All browsers have the same: to whom something is encrypted changes nothing in what it costs.</summary>
    private static object NewKeys()
    {
        using var device = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        var point = EcPoints.Encode(device.ExportParameters(includePrivateParameters: false).Q);
        return new
        {
            p256dh = Base64Url.EncodeToString(point),
            auth = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(AuthBytes)),
        };
    }
}
