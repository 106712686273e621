using Actors.ApiKit.Simulation;

namespace Actors.ApiKit;

/// <summary>An installation with a fake clock, and one appointment of five minutes between Ada and Hugo.</summary>
internal sealed class AdviceDesk : IAsyncDisposable
{
    /// <summary>The start: Monday 14 June 2027, at 10:00 in Paris.</summary>
    public static readonly DateTimeOffset Start = new(2027, 6, 14, 8, 0, 0, TimeSpan.Zero);

    private readonly Dictionary<string, string> _links = new(StringComparer.Ordinal);
    private ApiServer _api = null!;
    private HttpClient _browser = null!;
    private string _id = "";

    public HostClock Clock { get; } = new(Start.AddMinutes(-3));

    public BbbDouble Bbb { get; private set; } = null!;

    public HttpClient Staff { get; private set; } = null!;

    public IServiceProvider Services => _api.Services;

    public string MeetingPath => $"/api/meetings/{_id}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<AdviceDesk> OpenAsync()
    {
        var desk = new AdviceDesk { Bbb = await BbbDouble.StartAsync() };
        desk._api = await ApiServer.StartAsync(
            desk.Clock.AddTo,
            $"--Bbb:Servers:visio:Url={desk.Bbb.Address}",
            $"--Bbb:Servers:visio:Secret={desk.Bbb.Secret}"
        );
        desk.Staff = desk._api.CreateClient();
        desk._browser = new() { BaseAddress = desk._api.BaseAddress };
        await desk.BookAsync();
        return desk;
    }

    public async Task<JsonNode> GetAsync(string path) => (await Staff.GetFromJsonAsync<JsonNode>(path, Cancellation))!;

    public async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await Staff.PostAsJsonAsync(path, body, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, text);
        return JsonNode.Parse(text.Length == 0 ? "{}" : text)!;
    }

    public async Task<string?> GetOutcomeAsync() => (string?)(await GetAsync(MeetingPath))["outcome"];

    /// <summary>Lets time pass in steps, so that Actors keeps watching.</summary>
    /// <param name="waiting">The person who has the meeting's page open meanwhile, or null.</param>
    public async Task RunUntilAsync(double minute, string? waiting = null)
    {
        while (Clock.GetUtcNow() < Start.AddMinutes(minute))
        {
            await Clock.AdvanceAsync(TimeSpan.FromSeconds(20));
            if (waiting is not null)
            {
                using var request = new HttpRequestMessage(HttpMethod.Put, $"{MeetingPath}/lobby/{Guid.NewGuid()}");
                request.Headers.Add("X-Meeting-Link", _links[waiting].Split('/')[^2]);
                using var response = await _browser.SendAsync(request, Cancellation);
                response.EnsureSuccessStatusCode();
                await Clock.RunDueWorkAsync();
            }
        }
    }

    /// <param name="getsIn">Whether the browser follows the redirect to BigBlueButton.</param>
    public async Task JoinAsync(string name, bool getsIn = true)
    {
        using var handler = new HttpClientHandler { AllowAutoRedirect = getsIn };
        using var browser = new HttpClient(handler);
        using var response = await browser.PostAsync(new Uri(_links[name]), content: null, Cancellation);
        Assert.Equal(getsIn ? HttpStatusCode.OK : HttpStatusCode.Found, response.StatusCode);
        await Clock.SettleAsync();
    }

    /// <summary>Disconnects a person, whom BigBlueButton then goes on listing.</summary>
    public async Task LeaveAsync(string name)
    {
        var conference = Bbb.Conferences[_id];
        conference.Leavers.Enqueue(conference.Participants.Single(person => person.Name == name));
        conference.Leave(name);
        await Clock.SettleAsync();
    }

    /// <summary>Returns the figures of a day that are not zero, such as "held 1".</summary>
    public async Task<List<string>> ListFiguresAsync(string day)
    {
        var report = await GetAsync($"/api/reports?from={day}&to={day}");
        var figures = report["modules"]!.AsArray().Single(module => (string?)module!["name"] is "meetings")![
            "figures"
        ]!;
        return
        [
            .. figures
                .AsArray()
                .Where(figure => (double?)figure!["value"] > 0)
                .Select(figure => $"{figure!["name"]} {figure["value"]}"),
        ];
    }

    /// <summary>Returns the rows of the sheet of totals in a day's workbook.</summary>
    public async Task<List<string>> ReadWorkbookAsync(string day)
    {
        var file = await Staff.GetByteArrayAsync($"/api/meetings.xlsx?from={day}&to={day}&language=en", Cancellation);
        return Workbooks.ReadRows(file).ConvertAll(row => string.Join(' ', row).Trim());
    }

    public async ValueTask DisposeAsync()
    {
        _browser.Dispose();
        Staff.Dispose();
        await _api.DisposeAsync();
        await Bbb.DisposeAsync();
    }

    private async Task BookAsync()
    {
        var meeting = new
        {
            slug = "visio",
            idempotentId = "form-1",
            name = "Huosing",
            start = Start,
            duration = 5,
        };
        _id = (string)(await PostAsync("/api/meetings", meeting))["id"]!;
        foreach (var (name, role) in new[] { ("Ada", "user"), ("Hugo", "agent") })
        {
            var link = await PostAsync(
                $"{MeetingPath}/links",
                new
                {
                    id = role,
                    name,
                    role,
                }
            );
            _links[name] = (string)link["url"]!;
        }

        await RunUntilAsync(0);
    }
}
