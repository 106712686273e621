using System.Text.Encodings.Web;

namespace Actors.Tour;

/// <summary>Sends the tour's requests, and prints and checks the answers.</summary>
internal sealed class TourClient(Uri address, string adminToken, CancellationToken cancellationToken) : IDisposable
{
    private const int MaxLineLength = 116;

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly JsonSerializerOptions s_json = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly HttpClient _http = new() { BaseAddress = address, Timeout = s_timeout };

    public Uri Address => address;

    public CancellationToken Cancellation => cancellationToken;

    /// <summary>Keeps this run's records apart from those of earlier runs.</summary>
    public int RunId { get; } = Random.Shared.Next(100_000, 1_000_000);

    /// <summary>Whether the tour started this installation, and chose its settings.</summary>
    public required bool IsOwn { get; init; }

    public int StepCount { get; private set; }

    /// <summary>What this installation's settings did not allow the tour to show.</summary>
    public List<string> Skipped { get; } = [];

    public static void Chapter(string title, string partners) => Console.WriteLine($"\n== {title}\n   {partners}");

    /// <summary>Prints what arrived other than as a response.</summary>
    public static void Show(string source, JsonNode? message) => Print($"<- {source} {message?.ToJsonString(s_json)}");

    /// <summary>Prints a value from an answer, and ends the tour if it is not the expected one.</summary>
    public static void Check(string name, object? actual, object expected)
    {
        var text = JsonSerializer.Serialize(actual, s_json);
        var expectedText = JsonSerializer.Serialize(expected, s_json);
        if (text != expectedText)
        {
            throw new TourException($"Expected {name} to be {expectedText}, but it is {text}.");
        }

        Print($"ok {name}: {text}");
    }

    public void Step(string text) => Console.WriteLine($"\n{++StepCount}. {text}");

    public void Skip(string what, string reason)
    {
        Skipped.Add(what);
        Print($"SKIPPED: {what}. {reason}");
    }

    /// <summary>Sends a request with the admin token.</summary>
    public Task<JsonNode> AsAdminAsync(string request, object? body = null) => CallAsync(request, body, adminToken);

    /// <summary>Sends a request such as <c>GET /readyz</c>, and returns its JSON.</summary>
    /// <param name="body">An <see cref="HttpContent"/>, or an object that is sent as JSON.</param>
    public async Task<JsonNode> CallAsync(string request, object? body = null, string? token = null)
    {
        PrintRequest(request, body);
        var answer = await SendForJsonAsync(request, body, token);
        Print($"<- {answer.ToJsonString(s_json)}");
        return answer;
    }

    /// <summary>Sends a request whose answer is a page or a file.</summary>
    public async Task<byte[]> DownloadAsync(string path, string? token = null)
    {
        PrintRequest($"GET {path}", body: null);
        var (type, content) = await SendAsync($"GET {path}", body: null, token);
        Print($"<- {type}, {content.Length} bytes");
        return content;
    }

    public Task<byte[]> DownloadAsAdminAsync(string path) => DownloadAsync(path, adminToken);

    /// <summary>Repeats a request until work in the background has finished, and prints only the last answer.</summary>
    public async Task<JsonNode> PollAsync(string path, Func<JsonNode, bool> isDone, bool asAdmin = true)
    {
        PrintRequest($"GET {path}", body: null);
        var startedAt = TimeProvider.System.GetTimestamp();
        while (true)
        {
            var answer = await SendForJsonAsync($"GET {path}", body: null, asAdmin ? adminToken : null);
            if (isDone(answer) || TimeProvider.System.GetElapsedTime(startedAt) > s_timeout)
            {
                Print($"<- {answer.ToJsonString(s_json)}");
                return answer;
            }

            await Task.Delay(s_pollInterval, TimeProvider.System, cancellationToken);
        }
    }

    /// <summary>Waits for a message that Actors pushes.</summary>
    public async Task<T> WaitAsync<T>(string what, Task<T> message)
    {
        try
        {
            return await message.WaitAsync(s_timeout, TimeProvider.System, cancellationToken);
        }
        catch (TimeoutException)
        {
            throw new TourException($"{what} did not arrive.");
        }
    }

    public void Dispose() => _http.Dispose();

    private static void PrintRequest(string request, object? body) =>
        Print($"-> {request} {(body is null or HttpContent ? "" : JsonSerializer.Serialize(body, s_json))}");

    private static void Print(string line) =>
        Console.WriteLine("   " + (line.Length > MaxLineLength ? line[..MaxLineLength] + "…" : line.TrimEnd()));

    private async Task<JsonNode> SendForJsonAsync(string request, object? body, string? token)
    {
        var (type, content) = await SendAsync(request, body, token);
        if (content.Length > 0 && type is not "application/json")
        {
            throw new TourException($"{request} answered {type} instead of JSON. Is Actors at {address}?");
        }

        return content.Length == 0 ? new JsonObject() : JsonNode.Parse(content)!;
    }

    private async Task<(string? Type, byte[] Content)> SendAsync(string request, object? body, string? token)
    {
        var parts = request.Split(' ');
        using var message = new HttpRequestMessage(HttpMethod.Parse(parts[0]), parts[1]);
        message.Headers.Authorization = token is null ? null : new("Bearer", token);
        if (body is not null)
        {
            message.Content = body as HttpContent ?? JsonContent.Create(body, options: s_json);
        }

        using var response = await _http.SendAsync(message, cancellationToken);
        var content = await response.Content.ReadAsByteArrayAsync(cancellationToken);
        if (!response.IsSuccessStatusCode)
        {
            var text = $"{request} answered {(int)response.StatusCode}: {Encoding.UTF8.GetString(content)}";
            throw new HttpRequestException(text, inner: null, response.StatusCode);
        }

        return (response.Content.Headers.ContentType?.MediaType, content);
    }
}
