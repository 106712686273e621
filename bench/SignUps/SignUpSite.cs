using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Actors.Bench.SignUps;

/// <summary>An API process on SQLite with a mail server, and the people who sign up there.</summary>
internal sealed partial class SignUpSite(ApiProcess api, MailSink mail) : IAsyncDisposable
{
    private const int SimultaneousVisitors = 100;

    private int _visitors;

    public ApiProcess Api => api;

    public HttpClient Staff { get; } = api.CreateClient();

    [GeneratedRegex(@"/events/[\w-]+/sign-ups/[\w-]+", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex LinkPattern { get; }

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

    /// <summary>Signs up new people, and waits for each one's ticket or notice of the waiting list.</summary>
    public async Task SignUpAsync(string slug, int people, Guid? session = null)
    {
        var answers = new ConcurrentBag<Task>();
        var options = new ParallelOptions { MaxDegreeOfParallelism = SimultaneousVisitors };
        await Parallel.ForAsync(0, people, options, async (_, cancellationToken) =>
            answers.Add(mail.ReceiveAsync(await VisitAsync(slug, session, cancellationToken)))
        );
        await Task.WhenAll(answers);
    }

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

    private static async Task OpenAndPostAsync(
        HttpClient browser,
        string path,
        Dictionary<string, string> fields,
        CancellationToken cancellationToken
    )
    {
        var url = new Uri(path, UriKind.Relative);
        await browser.GetByteArrayAsync(url, cancellationToken);
        using var form = new FormUrlEncodedContent(fields);
        using var response = await browser.PostAsync(url, form, cancellationToken);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Sends the form from a network of its own, confirms it, and returns the email address.</summary>
    private async Task<string> VisitAsync(string slug, Guid? session, CancellationToken cancellationToken)
    {
        var number = Interlocked.Increment(ref _visitors);
        var address = $"visitor{number}@example.org";
        using var browser = api.CreateClientFrom($"127.1.{number / 250}.{(number % 250) + 1}");
        var fields = new Dictionary<string, string> { ["name"] = $"Visitor {number}", ["email"] = address };
        if (session is not null)
        {
            fields["session"] = $"{session}";
        }

        await OpenAndPostAsync(browser, $"/events/{slug}", fields, cancellationToken);
        var link = LinkPattern.Matches(await mail.ReceiveAsync(address))[0].Value;
        await OpenAndPostAsync(browser, link, [], cancellationToken);
        return address;
    }
}
