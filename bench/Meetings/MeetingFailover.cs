using System.Text.Json.Nodes;

namespace Actors.Bench.Meetings;

/// <summary>
/// Kills one of two BigBlueButton servers during a meeting. Measures how soon all participants can rejoin on the other
/// server with their existing links.
/// </summary>
internal static class MeetingFailover
{
    private const int KillCount = 10;
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(100);

    public static async Task RunAsync()
    {
        await using var one = await BbbDouble.StartAsync();
        await using var other = await BbbDouble.StartAsync();
        await using var api = await ApiProcess.StartAsync(
            CancellationToken.None,
            $"--Bbb:Servers:one:Url={one.Address}",
            $"--Bbb:Servers:one:Secret={one.Secret}",
            $"--Bbb:Servers:other:Url={other.Address}",
            $"--Bbb:Servers:other:Secret={other.Secret}",
            "--Bbb:Pools:pool=one,other"
        );
        using var admin = api.CreateClient();
        using var visitor = new HttpClient { Timeout = TimeSpan.FromSeconds(15) };
        visitor.DefaultRequestHeaders.Add("Accept", "text/html");
        var times = new List<double>();
        for (var death = 0; death < KillCount; death++)
        {
            using var made = await admin.PostAsJsonAsync(
                new Uri("/bbb/pool/meeting/", UriKind.Relative),
                new { name = "Rendez-vous", idempotent_id = $"d{death}" }
            );
            var meeting = (await made.Content.ReadFromJsonAsync<JsonNode>())!["data"]!;
            var (guid, links) = (
                (string)meeting["guid"]!,
                new[] { (string)meeting["join_agent_url"]!, (string)meeting["join_user_url"]! }
            );
            await Task.WhenAll(links.Select(link => RetryJoinAsync(visitor, link)));
            var (dying, living) = one.Conferences.ContainsKey(guid) ? (one, other) : (other, one);
            await dying.KillAsync();
            var began = TimeProvider.System.GetTimestamp();
            await Task.WhenAll(links.Select(link => RetryJoinAsync(visitor, link)));
            times.Add(TimeProvider.System.GetElapsedTime(began).TotalSeconds);
            if (living.Conferences[guid].Participants.Count != links.Length)
            {
                throw new InvalidOperationException("The participants did not all join the same conference.");
            }

            await dying.StartAgainAsync();
        }

        Console.WriteLine(
            $"BigBlueButton failover, until both participants have rejoined with their existing links, {KillCount} times: "
                + $"median {times.Order().ElementAt(KillCount / 2):0.0} s, longest {times.Max():0.0} s"
        );
    }

    /// <summary>Opens a join link repeatedly, until the response is the conference page.</summary>
    private static async Task RetryJoinAsync(HttpClient visitor, string link)
    {
        while (true)
        {
            try
            {
                using var page = await visitor.GetAsync(new Uri(link));
                if (
                    page.IsSuccessStatusCode
                    && (await page.Content.ReadAsStringAsync()).Contains("id=\"person\"", StringComparison.Ordinal)
                )
                {
                    return;
                }
            }
            catch (HttpRequestException)
            {
                // The link still redirected to the killed BigBlueButton server, so retry.
            }

            await Task.Delay(s_retryDelay, TimeProvider.System);
        }
    }
}
