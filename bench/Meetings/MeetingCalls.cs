using System.Text.Json.Nodes;

namespace Actors.Bench.Meetings;

/// <summary>
/// Measures the throughput of the <c>is-running</c> route for many meetings, and counts the resulting calls to
/// BigBlueButton. Also measures how much latency the API adds to creating and joining a meeting.
/// </summary>
internal static class MeetingCalls
{
    private const int MeetingCount = 1_000;
    private const int JoinCount = 300;

    public static async Task RunAsync()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var server = await ApiProcess.StartAsync(
            CancellationToken.None,
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}"
        );
        using var admin = server.CreateClient();
        var links = new List<(string Running, string Join)>();
        var creates = new List<TimeSpan>();
        for (var i = 0; i < MeetingCount; i++)
        {
            var began = TimeProvider.System.GetTimestamp();
            using var made = await admin.PostAsJsonAsync(
                new Uri("/bbb/visio/meeting/", UriKind.Relative),
                new { name = "Rendez-vous", idempotent_id = $"m{i}" }
            );
            var meeting = (await made.Content.ReadFromJsonAsync<JsonNode>())!["data"]!;
            creates.Add(TimeProvider.System.GetElapsedTime(began));
            links.Add((new Uri((string)meeting["is_running_url"]!).AbsolutePath, (string)meeting["join_user_url"]!));
        }

        await MeasureJoinsAsync(bbb, links, creates);
        await MeasureIsRunningAsync(bbb, server, links);
    }

    private static async Task MeasureIsRunningAsync(
        BbbDouble bbb,
        ApiProcess server,
        List<(string Running, string Join)> links
    )
    {
        Console.WriteLine(
            $"is-running, {MeetingCount} meetings, {HttpGetThroughput.ConnectionCount} connections, medians of {HttpGetThroughput.Rounds} "
                + $"rounds of {HttpGetThroughput.RoundDuration.TotalSeconds:0} s"
        );
        var health = HttpGetThroughput.BuildRequest(server.BaseAddress, "/healthz");
        var asked = links.Select(link => HttpGetThroughput.BuildRequest(server.BaseAddress, link.Running)).ToList();
        var direct = links
            .Select(link =>
                HttpGetThroughput.BuildRequest(
                    bbb.Address,
                    $"/bigbluebutton/api/isMeetingRunning?meetingID={link.Running.Split('/')[4]}&checksum=0"
                )
            )
            .ToList();
        // Give every meeting grain time to activate and to poll BigBlueButton once.
        await Task.Delay(TimeSpan.FromSeconds(4), TimeProvider.System);
        HttpGetThroughput.MeasureAndPrint("baseline: GET /healthz", server.BaseAddress, _ => health);
        HttpGetThroughput.MeasureAndPrint("baseline: calling the double directly", bbb.Address, number =>
            direct[number % MeetingCount]
        );
        var before = bbb.GetCallCount("getMeetings");
        HttpGetThroughput.MeasureAndPrint("is-running", server.BaseAddress, number => asked[number % MeetingCount]);
        var calls = bbb.GetCallCount("getMeetings") - before;
        Console.WriteLine(
            $"  calls to BigBlueButton meanwhile: {calls} in {HttpGetThroughput.Rounds * HttpGetThroughput.RoundDuration.TotalSeconds:0} "
                + $"s, all of them getMeetings ({bbb.GetCallCount("isMeetingRunning")} isMeetingRunning calls, from the "
                + "baseline)"
        );
    }

    /// <summary>
    /// Compares the latency of calling the fake BigBlueButton server directly and through the API, with one caller.
    /// </summary>
    private static async Task MeasureJoinsAsync(
        BbbDouble bbb,
        List<(string Running, string Join)> links,
        List<TimeSpan> creates
    )
    {
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false });
        var (joins, own) = (new List<TimeSpan>(), new List<TimeSpan>());
        for (var i = 0; i < JoinCount; i++)
        {
            var began = TimeProvider.System.GetTimestamp();
            using var redirect = await http.GetAsync(new Uri(links[i].Join));
            joins.Add(TimeProvider.System.GetElapsedTime(began));
            began = TimeProvider.System.GetTimestamp();
            using var direct = await http.GetAsync(new Uri(bbb.Address, "api/create?name=x&meetingID=y&checksum=0"));
            await direct.Content.ReadAsStringAsync();
            own.Add(TimeProvider.System.GetElapsedTime(began));
        }

        Console.WriteLine("one caller, milliseconds");
        PrintLatencies("baseline: create, directly on the double", own);
        PrintLatencies($"POST meeting: create and a durable row ({creates.Count})", creates);
        PrintLatencies($"GET join: create again and a redirect ({joins.Count})", joins);

        static void PrintLatencies(string what, List<TimeSpan> times)
        {
            var sorted = times.Select(time => time.TotalMilliseconds).Order().ToList();
            Console.WriteLine(
                $"{what, -56} p50 {sorted[sorted.Count / 2], 6:0.00}  p99 {sorted[sorted.Count * 99 / 100], 6:0.00}"
            );
        }
    }
}
