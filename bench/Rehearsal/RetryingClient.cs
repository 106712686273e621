using System.Net;

namespace Actors.Bench.Rehearsal;

/// <summary>An HTTP client that repeats a request during an outage. Any other error ends the rehearsal.</summary>
internal sealed class RetryingClient(string? token) : IDisposable
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(500);

    private readonly HttpClient _http = new()
    {
        BaseAddress = ComposeStack.Address,
        DefaultRequestHeaders = { Authorization = token is null ? null : new("Bearer", token) },
    };

    public Task<JsonElement> GetAsync(string path) => SendAsync(HttpMethod.Get, path, body: null);

    public Task<JsonElement> PostAsync(string path, object? body = null) => SendAsync(HttpMethod.Post, path, body);

    public Task<JsonElement> PutAsync(string path, object body) => SendAsync(HttpMethod.Put, path, body);

    public Task<string> GetTextAsync(string path) => SendForTextAsync(HttpMethod.Get, path, () => null);

    public Task UploadAsync(string path, byte[] content) =>
        SendForTextAsync(HttpMethod.Put, path, () => new ByteArrayContent(content));

    public void Dispose() => _http.Dispose();

    /// <remarks>The proxy responds with 502 when it cannot reach an API process.</remarks>
    private static bool IsOutage(HttpResponseMessage response) =>
        response.Headers.RetryAfter is not null || response.StatusCode is HttpStatusCode.BadGateway;

    private async Task<JsonElement> SendAsync(HttpMethod method, string path, object? body)
    {
        var text = await SendForTextAsync(method, path, () => body is null ? null : JsonContent.Create(body));
        return text is "" ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }

    private async Task<string> SendForTextAsync(HttpMethod method, string path, Func<HttpContent?> createContent)
    {
        var startedAt = Stopwatch.GetTimestamp();
        while (true)
        {
            using var request = new HttpRequestMessage(method, path) { Content = createContent() };
            using var response = await _http.SendAsync(request);
            var text = await response.Content.ReadAsStringAsync();
            if (response.IsSuccessStatusCode)
            {
                return text;
            }

            if (!IsOutage(response) || Stopwatch.GetElapsedTime(startedAt) > Poll.Timeout)
            {
                throw new InvalidOperationException($"{method} {path} returned {(int)response.StatusCode}: {text}");
            }

            await Task.Delay(s_retryDelay, TimeProvider.System);
        }
    }
}
