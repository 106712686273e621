namespace Actors.ApiKit.Simulation;

/// <summary>
/// Sends a world's HTTP requests with one set of headers. It follows no redirect and keeps no cookie.
/// </summary>
internal sealed class Client(World world, HttpClient http, ImmutableDictionary<string, string> headers)
{
    public Client With(string header, string value) => new(world, http, headers.SetItem(header, value));

    public Client WithToken(string token) => With("Authorization", $"Bearer {token}");

    public Task<Reply> GetAsync(string url) => SendAsync(HttpMethod.Get, url);

    /// <summary>Reads a resource that must exist.</summary>
    public async Task<JsonNode> GetJsonAsync(string url) => (await GetAsync(url)).Required().Json;

    /// <summary>Reads the items on the first page of a list.</summary>
    public async Task<List<JsonNode>> ListAsync(string url) =>
        [.. (await GetJsonAsync(url))["items"]!.AsArray().OfType<JsonNode>()];

    public Task<Reply> PostAsync(string url, object? body = null) => SendAsync(HttpMethod.Post, url, body);

    public Task<Reply> PutAsync(string url, object? body = null) => SendAsync(HttpMethod.Put, url, body);

    public Task<Reply> PatchAsync(string url, object body) => SendAsync(HttpMethod.Patch, url, body);

    public Task<Reply> DeleteAsync(string url) => SendAsync(HttpMethod.Delete, url);

    public Task<Reply> PostFormAsync(string url, params IEnumerable<(string Name, string Value)> fields) =>
        PostAsync(url, new FormUrlEncodedContent(fields.Select(field => KeyValuePair.Create(field.Name, field.Value))));

    /// <param name="body">An <see cref="HttpContent"/>, or an object to send as JSON.</param>
    public async Task<Reply> SendAsync(HttpMethod method, string url, object? body = null)
    {
        using var content = body switch
        {
            null => null,
            HttpContent given => given,
            _ => JsonContent.Create(body),
        };
        var bytes = content is null ? null : await content.ReadAsByteArrayAsync(World.Cancellation);
        var type = content?.Headers.ContentType;
        if (method != HttpMethod.Get)
        {
            world.RememberRequest(() => TransmitAsync(method, url, bytes, type));
        }

        return await TransmitAsync(method, url, bytes, type);
    }

    private async Task<Reply> TransmitAsync(HttpMethod method, string url, byte[]? body, MediaTypeHeaderValue? type)
    {
        using var request = new HttpRequestMessage(method, new Uri(world.Installation.BaseAddress, url));
        request.Content = body is null ? null : new ByteArrayContent(body) { Headers = { ContentType = type } };
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        using var response = await http.SendAsync(request, World.Cancellation);
        var bytes = await response.Content.ReadAsByteArrayAsync(World.Cancellation);
        var reply = new Reply($"{method} {url}", response.StatusCode, response.Headers, bytes);
        if (method != HttpMethod.Get)
        {
            world.Trace?.Invoke($"    {reply}");
        }

        return reply.Outcome is Outcome.Failed && !world.IsPartnerFailing
            ? throw new ViolationException("no 5xx without an outage", reply.ToString())
            : reply;
    }
}
