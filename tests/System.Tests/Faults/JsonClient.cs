namespace Actors.SystemTests.Faults;

/// <summary>Calls the API with plain JSON. An error response throws an <see cref="HttpRequestException"/>.</summary>
internal sealed class JsonClient(Uri address, string token) : IDisposable
{
    public HttpClient Http { get; } =
        new() { BaseAddress = address, DefaultRequestHeaders = { Authorization = new("Bearer", token) } };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public Task<JsonNode> GetAsync(string path) => SendAsync(HttpMethod.Get, path, body: null);

    public Task<JsonNode> PostAsync(string path, object? body = null) => SendAsync(HttpMethod.Post, path, body);

    public Task<JsonNode> PutAsync(string path, object body) => SendAsync(HttpMethod.Put, path, body);

    public Task<JsonNode> PatchAsync(string path, object body) => SendAsync(HttpMethod.Patch, path, body);

    public Task<JsonNode> DeleteAsync(string path) => SendAsync(HttpMethod.Delete, path, body: null);

    public Task WaitUntilAvailableAsync(string path) =>
        Poll.UntilAsync(
            async () =>
            {
                using var response = await Http.GetAsync(path, Cancellation);
                return response.IsSuccessStatusCode;
            },
            Cancellation,
            $"{path} is available"
        );

    public void Dispose() => Http.Dispose();

    private async Task<JsonNode> SendAsync(HttpMethod method, string path, object? body)
    {
        using var request = new HttpRequestMessage(method, path);
        if (body is not null)
        {
            request.Content = body as HttpContent ?? JsonContent.Create(body);
        }

        using var response = await Http.SendAsync(request, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        if (!response.IsSuccessStatusCode)
        {
            var message = $"{method} {path} returned {response.StatusCode}: {text}";
            throw new HttpRequestException(message, inner: null, response.StatusCode);
        }

        return text is "" ? new JsonObject() : JsonNode.Parse(text)!;
    }
}
