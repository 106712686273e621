namespace Actors.SystemTests.Cluster;

/// <summary>
/// A test scenario that creates meetings through one API process. After a silo is killed, it joins them through the
/// other API process.
/// </summary>
internal sealed class MeetingScenario : IDisposable
{
    // Enough meetings to place meeting grains on every silo.
    private const int MeetingCount = 12;
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMilliseconds(100);

    private readonly HttpClient _browser = new(new SocketsHttpHandler { AllowAutoRedirect = false });
    private readonly ProcessCluster _cluster;
    private readonly BbbDouble _bbb;
    private readonly List<(JsonNode Meeting, long CreateTime)> _runningMeetings = [];

    private MeetingScenario(ProcessCluster cluster, BbbDouble bbb)
    {
        _cluster = cluster;
        _bbb = bbb;
        _browser.DefaultRequestHeaders.Add("Accept", "text/html");
    }

    /// <summary>Creates the meetings, and joins each one as its moderator.</summary>
    public static async Task<MeetingScenario> StartAsync(
        ProcessCluster cluster,
        BbbDouble bbb,
        CancellationToken cancellationToken
    )
    {
        var scenario = new MeetingScenario(cluster, bbb);
        using var admin = cluster.Apis[0].Process.CreateClient();
        var meetings = await Task.WhenAll(
            Enumerable.Range(0, MeetingCount).Select(number => CreateMeetingAsync(admin, number, cancellationToken))
        );
        await Task.WhenAll(
            meetings.Select(meeting =>
                JoinAsync(scenario._browser, new Uri((string)meeting["join_agent_url"]!), cancellationToken)
            )
        );
        scenario._runningMeetings.AddRange(
            meetings.Select(meeting => (meeting, bbb.Conferences[(string)meeting["guid"]!].CreateTime))
        );
        return scenario;
    }

    /// <summary>Creates more meetings. Each request must succeed without a retry.</summary>
    public async Task AssertNewMeetingsAreCreatedAsync(CancellationToken cancellationToken)
    {
        using var admin = _cluster.Apis[0].Process.CreateClient();
        var meetings = await Task.WhenAll(
            Enumerable
                .Range(MeetingCount, MeetingCount)
                .Select(number => CreateMeetingAsync(admin, number, cancellationToken))
        );
        Assert.All(meetings, meeting => Assert.Contains((string)meeting["guid"]!, _bbb.Conferences));
    }

    public async Task AssertUsersJoinTheSameConferencesAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(
            _runningMeetings.Select(running =>
                JoinAsync(_browser, GetUrlAtSecondApi(running.Meeting["join_user_url"]!), cancellationToken)
            )
        );
        foreach (var (meeting, createTime) in _runningMeetings)
        {
            var conference = _bbb.Conferences[(string)meeting["guid"]!];
            Assert.Equal(createTime, conference.CreateTime);
            Assert.Equal([("Agent", "MODERATOR"), ("Usager", "VIEWER")], conference.Participants);
            await WaitUntilRunningAsync(_browser, GetUrlAtSecondApi(meeting["is_running_url"]!), cancellationToken);
        }

        // Repeating a create request at the second API process must return the existing meeting.
        using var other = _cluster.Apis[1].Process.CreateClient();
        var repeated = await CreateMeetingAsync(other, 0, cancellationToken);
        Assert.Equal((string)_runningMeetings[0].Meeting["guid"]!, (string)repeated["guid"]!);
    }

    public void Dispose() => _browser.Dispose();

    private Uri GetUrlAtSecondApi(JsonNode link) =>
        new(_cluster.Apis[1].Process.BaseAddress, new Uri((string)link!).AbsolutePath);

    private static async Task<JsonNode> CreateMeetingAsync(
        HttpClient admin,
        int number,
        CancellationToken cancellationToken
    )
    {
        using var created = await admin.PostAsJsonAsync(
            "/bbb/visio/meeting/".ToUri(),
            new { name = "Rendez-vous", idempotent_id = $"fault-{number}" },
            cancellationToken
        );
        Assert.Equal(HttpStatusCode.OK, created.StatusCode);
        return (await created.ReadJsonAsync())["data"]!;
    }

    /// <summary>Follows a join link. Retries on 503, because in a browser the error page reloads itself.</summary>
    private static async Task JoinAsync(HttpClient browser, Uri link, CancellationToken cancellationToken)
    {
        while (true)
        {
            using var response = await browser.GetAsync(link, cancellationToken);
            if (response.StatusCode is HttpStatusCode.Redirect)
            {
                var page = await browser.GetStringAsync(response.Headers.Location, cancellationToken);
                Assert.Contains("id=\"person\"", page, StringComparison.Ordinal);
                return;
            }

            Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
            await Task.Delay(s_retryInterval, TimeProvider.System, cancellationToken);
        }
    }

    private static async Task WaitUntilRunningAsync(
        HttpClient browser,
        Uri isRunning,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            using var response = await browser.GetAsync(isRunning, cancellationToken);
            if (response.StatusCode is HttpStatusCode.OK && (bool)(await response.ReadJsonAsync())["data"]!)
            {
                return;
            }

            await Task.Delay(s_retryInterval, TimeProvider.System, cancellationToken);
        }
    }
}
