namespace Actors.Meetings.Tests.Api;

/// <summary>Tests pools, in which several BigBlueButton servers are configured under one name (slug).</summary>
public sealed class PoolTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Server_ThatIsDrained_KeepsItsConferences_AndGetsNoNewOnes()
    {
        await using var one = await BbbDouble.StartAsync();
        await using var other = await BbbDouble.StartAsync();
        await using var api = await ApiServer.StartAsync(
            new ManualBbbTimeouts().RegisterServices,
            [.. BuildPoolSettings(one, other, weightOfOne: 1, weightOfOther: 0)]
        );
        using var visitor = new HttpClient(new ContractHandler());
        var old = await CreateMeetingAsync(api, "old");
        await JoinConferenceAsync(visitor, old);
        Assert.Contains((string)old["guid"]!, one.Conferences.Keys);

        await api.RestartAsync([.. BuildPoolSettings(one, other, weightOfOne: 0, weightOfOther: 1)]);

        for (var i = 0; i < 5; i++)
        {
            var meeting = await CreateMeetingAsync(api, $"new-{i}");
            Assert.Contains((string)meeting["guid"]!, other.Conferences.Keys);
        }

        await JoinConferenceAsync(visitor, await GetMeetingAsync(api, old));
        Assert.Equal(2, one.Conferences[(string)old["guid"]!].Participants.Count);
        Assert.Single(one.Conferences);
        Assert.Equal(5, other.Conferences.Count);

        await one.EndAsync((string)old["guid"]!);
        await JoinConferenceAsync(visitor, old);
        Assert.Empty(one.Conferences);
        Assert.Single(other.Conferences[(string)old["guid"]!].Participants);

        using var admin = api.CreateClient();
        using var drained = await admin.PostAsJsonAsync(
            "/bbb/one/meeting/".ToUri(),
            new { name = "RDV", idempotent_id = "1" },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.ServiceUnavailable, drained.StatusCode);
        Assert.Contains("weight 0", await drained.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Create_ChoosesTheServerWithTheLowestWeightedLoad()
    {
        await using var one = await BbbDouble.StartAsync();
        await using var other = await BbbDouble.StartAsync();
        await using var api = await ApiServer.StartAsync(
            new ManualBbbTimeouts().RegisterServices,
            [.. BuildPoolSettings(one, other, weightOfOne: 1, weightOfOther: 3)]
        );

        for (var i = 0; i < 12; i++)
        {
            await CreateMeetingAsync(api, $"m-{i}");
        }

        Assert.Equal((3, 9), (one.Conferences.Count, other.Conferences.Count));

        // The 13th meeting is placed on the first server. After its conference has ended, the next join selects a
        // server again. This time, it selects the second server.
        using var visitor = new HttpClient(new ContractHandler());
        var meeting = await CreateMeetingAsync(api, "again");
        Assert.Contains((string)meeting["guid"]!, one.Conferences.Keys);
        await one.EndAsync((string)meeting["guid"]!);
        await JoinConferenceAsync(visitor, meeting);
        Assert.Equal((3, 10), (one.Conferences.Count, other.Conferences.Count));
    }

    private static IEnumerable<string> BuildPoolSettings(
        BbbDouble one,
        BbbDouble other,
        double weightOfOne,
        double weightOfOther
    ) =>
        [
            $"--Bbb:Servers:one:Url={one.Address}",
            $"--Bbb:Servers:one:Secret={one.Secret}",
            $"--Bbb:Servers:one:Weight={weightOfOne}",
            $"--Bbb:Servers:other:Url={other.Address}",
            $"--Bbb:Servers:other:Secret={other.Secret}",
            $"--Bbb:Servers:other:Weight={weightOfOther}",
            "--Bbb:Pools:pool=one,other",
        ];

    private static async Task<JsonNode> CreateMeetingAsync(ApiServer api, string id)
    {
        using var admin = api.CreateClient();
        using var created = await admin.PostAsJsonAsync(
            "/bbb/pool/meeting/".ToUri(),
            new { name = "RDV", idempotent_id = id },
            Cancellation
        );
        return (await created.ReadJsonAsync())["data"]!;
    }

    private static async Task<JsonNode> GetMeetingAsync(ApiServer api, JsonNode meeting)
    {
        using var admin = api.CreateClient();
        using var response = await admin.GetAsync($"/bbb/pool/meeting/{meeting["guid"]}/".ToUri(), Cancellation);
        return (await response.ReadJsonAsync())["data"]!;
    }

    private static async Task JoinConferenceAsync(HttpClient visitor, JsonNode meeting)
    {
        using var page = await visitor.GetAsync((string)meeting["join_agent_url"]!, Cancellation);
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        Assert.Contains("id=\"person\"", await page.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
    }
}
