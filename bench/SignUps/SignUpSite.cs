namespace Actors.Bench.SignUps;

/// <summary>An API process on SQLite with a mail server, and the people who sign up there.</summary>
internal sealed class SignUpSite(ApiProcess api, MailSink mail) : IAsyncDisposable
{
    public ApiProcess Api => api;

    public HttpClient Staff { get; } = api.CreateClient();

    /// <param name="publishFolder">The published programs to run, or null for the default ones.</param>
    public static async Task<SignUpSite> StartAsync(string? publishFolder = null)
    {
        var mail = new MailSink();
        var api = await ApiProcess.StartPublishedAsync(publishFolder, CancellationToken.None, mail.Settings);
        return new(api, mail);
    }

    /// <summary>Stops the process, and copies its data to a folder.</summary>
    public async Task SaveDataAsync(string folder)
    {
        await api.StopAsync();
        Copy(api.DataPath, folder);
    }

    /// <summary>Restarts the process on a copy of the data in a folder.</summary>
    public async Task LoadDataAsync(string folder)
    {
        await api.KillAsync();
        Directory.Delete(api.DataPath, recursive: true);
        Copy(folder, api.DataPath);
        await api.RestartAsync(CancellationToken.None, mail.Settings);
    }

    public async Task<JsonElement> SendAsync(HttpMethod method, string path, object body)
    {
        using var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
        using var response = await Staff.SendAsync(request);
        var result = await response.Content.ReadFromJsonAsync<JsonElement>();
        return response.IsSuccessStatusCode ? result : throw new InvalidOperationException($"{path}: {result}");
    }

    /// <summary>Returns the milliseconds of CPU time that the API process uses during some work.</summary>
    public async Task<double> MeasureAsync(Func<Task> work)
    {
        var before = ProcessUsage.Read(api.ProcessId);
        await work();
        return ProcessUsage.Read(api.ProcessId).Since(before).CpuTime.TotalMilliseconds;
    }

    /// <summary>Like <see cref="MeasureAsync"/> for one request. Returns null if it is refused.</summary>
    public async Task<double?> MeasureGetAsync(string path)
    {
        var succeeded = false;
        var time = await MeasureAsync(async () =>
        {
            using var response = await Staff.GetAsync(path);
            succeeded = response.IsSuccessStatusCode;
        });
        return succeeded ? time : null;
    }

    public Task SignUpAsync(string slug, int people, Guid session) =>
        Visitors.SignUpAsync(api, mail, slug, people, session);

    public async ValueTask DisposeAsync()
    {
        Staff.Dispose();
        await api.DisposeAsync();
        mail.Dispose();
    }

    private static void Copy(string source, string target)
    {
        Directory.CreateDirectory(target);
        foreach (var file in Directory.EnumerateFiles(source))
        {
            File.Copy(file, Path.Combine(target, Path.GetFileName(file)));
        }
    }
}
