using System.Net;
using Actors.Bench.SignUps;

namespace Actors.Bench.Width;

/// <summary>One version of Actors on SQLite in 512 MB, with a mail server, and the costs of a workload there.</summary>
internal sealed class Installation : IAsyncDisposable
{
    public const int MemoryMegabytes = 512;

    private readonly MemoryLimit _limit;
    private readonly HttpClient _visitor;

    private Installation(ApiProcess api, MailSink mail, MemoryLimit limit, string[] settings)
    {
        Api = api;
        Mail = mail;
        Settings = settings;
        Staff = api.CreateClient();
        Staff.Timeout = TimeSpan.FromMinutes(10);
        _visitor = api.CreateClient(admin: false);
        _limit = limit;
    }

    /// <summary>1 for the usual size, or 10.</summary>
    public int Scale { get; private init; }

    public ApiProcess Api { get; }

    /// <summary>The settings that the process was started with.</summary>
    public string[] Settings { get; }

    public MailSink Mail { get; }

    /// <summary>A client with the admin token.</summary>
    public HttpClient Staff { get; }

    /// <summary>The steps so far, in their order. A step that failed has no cost.</summary>
    public OrderedDictionary<Step, Cost?> Costs { get; } = [];

    /// <summary>The failures, and figures that are no cost, such as a latency.</summary>
    public List<string> Notes { get; } = [];

    /// <param name="publishFolder">The published programs to run, or null for the default ones.</param>
    public static async Task<Installation> StartAsync(IWorkload workload, int scale, string? publishFolder)
    {
        var mail = new MailSink();
        var limit = new MemoryLimit(MemoryMegabytes);
        string[] settings = [.. mail.Settings, .. workload.Settings];

        // As in the images and the systemd unit.
        string[] launcher = [.. limit.Launcher, "env", "MALLOC_ARENA_MAX=2"];
        var api = await ApiProcess.StartWithLauncherAsync(launcher, publishFolder, CancellationToken.None, settings);
        return new(api, mail, limit, settings) { Scale = scale };
    }

    /// <summary>Restarts the process on its data, with further settings such as the address of a partner.</summary>
    public async Task RestartAsync(params string[] furtherSettings)
    {
        await Api.StopAsync();
        await Api.RestartAsync(CancellationToken.None, [.. Settings, .. furtherSettings]);
    }

    /// <summary>Measures work on a number of items, with what the process does for it in the background.</summary>
    public Task MeasureAsync(Step step, int items, Func<Task> work) =>
        RecordAsync(step, () => Meter.MeasureAsync(Api.ProcessId, items, work));

    /// <summary>Measures one request for each item, one after another.</summary>
    public Task MeasureEachAsync<T>(Step step, IReadOnlyCollection<T> items, Func<T, Task> work) =>
        MeasureAsync(step, items.Count, async () =>
        {
            foreach (var item in items)
            {
                await work(item);
            }
        });

    /// <summary>Measures a read whose answer does not grow with the data, as the median of its repetitions.</summary>
    public Task MeasureReadAsync(Step step, Func<Task> read) =>
        RecordAsync(step, () => Meter.MeasureRepeatedAsync(Api.ProcessId, read));

    /// <summary>Measures a GET request with <see cref="MeasureReadAsync"/>.</summary>
    public Task MeasureGetAsync(string name, string path, Interface by = Interface.Api) =>
        MeasureReadAsync(new(name, Floor.Request, by), () => GetBytesAsync(path));

    /// <summary>
    /// Records a cost or a failure. The workload goes on, because an earlier version lacks some steps.
    /// </summary>
    public async Task RecordAsync(Step step, Func<Task<Cost>> measure)
    {
        try
        {
            Costs[step] = await measure();
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            Costs[step] = null;
            Notes.Add($"{step.Name} failed: {exception.Message}");
        }
    }

    /// <summary>
    /// Sends content or JSON with the admin token, and returns the JSON of a successful answer, if any.
    /// </summary>
    public Task<JsonElement> SendAsync(HttpMethod method, string path, object? body = null) =>
        SendAsync(Staff, method, path, body, token: null);

    /// <summary>Sends a request without a credential, or with another than the admin token.</summary>
    public Task<JsonElement> SendAsVisitorAsync(
        HttpMethod method,
        string path,
        object? body = null,
        string? token = null
    ) => SendAsync(_visitor, method, path, body, token);

    public Task<JsonElement> PostAsync(string path, object? body = null) => SendAsync(HttpMethod.Post, path, body);

    public Task<JsonElement> PutAsync(string path, object body) => SendAsync(HttpMethod.Put, path, body);

    public Task<JsonElement> PostCsvAsync(string path, string header, IEnumerable<string> rows) =>
        PostAsync(path, new StringContent(string.Join('\n', rows.Prepend(header)), Encoding.UTF8, "text/csv"));

    public async Task<JsonElement> GetAsync(string path) => JsonElement.Parse(await GetBytesAsync(path));

    /// <summary>Reads with the admin token. While a list is catching up, it asks again as the answer says.</summary>
    public async Task<byte[]> GetBytesAsync(string path)
    {
        for (var attempt = 1; ; attempt++)
        {
            using var response = await Staff.GetAsync(new Uri(path, UriKind.RelativeOrAbsolute));
            if (attempt == 60 || response is not { StatusCode: HttpStatusCode.ServiceUnavailable })
            {
                return await ReadAsync(response);
            }

            await Task.Delay(response.Headers.RetryAfter?.Delta ?? TimeSpan.FromSeconds(1), TimeProvider.System);
        }
    }

    /// <summary>Reads a resource four times a second until it meets a condition, and returns it.</summary>
    public async Task<JsonElement> WaitForAsync(string path, Func<JsonElement, bool> isDone)
    {
        using var timeout = new CancellationTokenSource(Staff.Timeout);
        var resource = await GetAsync(path);
        while (!isDone(resource))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(250), TimeProvider.System, timeout.Token);
            resource = await GetAsync(path);
        }

        return resource;
    }

    /// <summary>Fails the step unless a member of an answer has the expected number.</summary>
    public static void Expect(JsonElement answer, string member, int expected)
    {
        if (answer.GetProperty(member).GetInt32() != expected)
        {
            throw new InvalidDataException($"{member} is {answer.GetProperty(member)} instead of {expected}.");
        }
    }

    public async ValueTask DisposeAsync()
    {
        Staff.Dispose();
        _visitor.Dispose();
        await Api.DisposeAsync();
        Mail.Dispose();
        _limit.Dispose();
    }

    private static async Task<JsonElement> SendAsync(
        HttpClient client,
        HttpMethod method,
        string path,
        object? body,
        string? token
    )
    {
        using var request = new HttpRequestMessage(method, path);
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        request.Content = body is null or HttpContent ? body as HttpContent : JsonContent.Create(body);
        using var response = await client.SendAsync(request);
        var answer = await ReadAsync(response);
        return answer is [] ? default : JsonElement.Parse(answer);
    }

    private static async Task<byte[]> ReadAsync(HttpResponseMessage response)
    {
        var body = await response.Content.ReadAsByteArrayAsync();
        if (!response.IsSuccessStatusCode)
        {
            var text = Encoding.UTF8.GetString(body, 0, Math.Min(body.Length, 400));
            throw new HttpRequestException($"{response.StatusCode:D} {text}".ReplaceLineEndings(" "));
        }

        return body;
    }
}
