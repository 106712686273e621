namespace Actors.SystemTests.Limits;

/// <summary>An API process with the documented minimum of memory. It starts with the first request.</summary>
public sealed class SmallServer : IAsyncDisposable
{
    private MemoryLimit? _limit;
    private ApiProcess? _api;

    internal int Megabytes { get; init; } = 512;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Sends a request as an administrator, and disposes its content.</summary>
    internal async Task<LimitReply> SendAsync(HttpMethod method, string path, HttpContent? content = null)
    {
        _limit ??= new MemoryLimit(Megabytes);
        _api ??= await ApiProcess.StartWithLauncherAsync(
            [.. _limit.Launcher, "env", "MALLOC_ARENA_MAX=2"],
            publishFolder: null,
            Cancellation
        );
        using var client = _api.CreateClient();
        client.Timeout = Timeout.InfiniteTimeSpan;
        using var request = new HttpRequestMessage(method, path) { Content = content };

        // Without this, a refusal of the declared length can break the connection before it is read.
        request.Headers.ExpectContinue = content is not null;
        using var response = await client.SendAsync(request, Cancellation);
        var body = await response.Content.ReadAsByteArrayAsync(Cancellation);
        return new((int)response.StatusCode, Encoding.UTF8.GetString(body));
    }

    internal Task<LimitReply> PostAsync(string path, object body) => SendAsync(HttpMethod.Post, path, ToJson(body));

    internal Task<LimitReply> PutAsync(string path, object body) => SendAsync(HttpMethod.Put, path, ToJson(body));

    internal Task<LimitReply> UploadAsync(string path, byte[] file, string type = "application/octet-stream") =>
        SendAsync(HttpMethod.Post, path, new ByteArrayContent(file) { Headers = { ContentType = new(type) } });

    /// <summary>Creates an event, and returns its path.</summary>
    internal async Task<string> CreateEventAsync()
    {
        var path = $"/api/campaigns/e{Guid.NewGuid():N}";
        (await PutAsync(path, new { name = "Fair" })).ShouldSucceed();
        return path;
    }

    internal Task<LimitReply> AddTicketsAsync(string eventPath, int count) =>
        UploadAsync(
            $"{eventPath}/certificates/batch",
            LargeFiles.ToCsv(LargeFiles.ListPeople(["data.name", "metadata.company"], 0, count, remarkLength: 12)),
            "text/csv"
        );

    public async ValueTask DisposeAsync()
    {
        if (_api is not null)
        {
            await _api.DisposeAsync();
        }

        _limit?.Dispose();
    }

    private static StringContent ToJson(object body) =>
        new(JsonSerializer.Serialize(body), Encoding.UTF8, "application/json");
}

/// <summary>The status and body of a response.</summary>
internal sealed record LimitReply(int Status, string Body)
{
    public JsonNode Json => JsonNode.Parse(Body)!;

    public string Summary => $"{Status}: {Body[..Math.Min(Body.Length, 1_000)]}";

    public LimitReply ShouldSucceed()
    {
        Assert.True(Status is >= 200 and < 300, Summary);
        return this;
    }
}
