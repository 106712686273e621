namespace Actors.Meetings.Tests.Api;

/// <summary>Tests what pages and programs learn about a meeting while its BigBlueButton server is down.</summary>
public sealed class ServerOutageTests(MeetingApi api) : IClassFixture<MeetingApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Meeting_WhileItsServerIsDown_SaysSinceWhenWhereverItIsRead()
    {
        var meeting = await CreateMeetingAsync("sha256");
        await using var page = await HubClient.ConnectAsync(
            new Uri(api.Server.BaseAddress, $"/hubs/meetings?guid={meeting["guid"]}"),
            Cancellation
        );
        Assert.Equal(JsonValueKind.Null, await ReadPushedOutageAsync(page));

        api.StandaloneBbb.Fault = BbbFault.Status500;

        await RenewUntilPushedAsync(page, JsonValueKind.String);
        await api.WaitForLobbyAsync(meeting, lobby => lobby["unavailableSince"] is not null);
        Assert.NotNull((await GetAsync($"/api/meetings/{meeting["guid"]}"))["unavailableSince"]);
        Assert.NotNull((await api.GetDataAsync(meeting["url"]!))["unavailable_since"]);
        var isRunning = await GetAsync((string)meeting["is_running_url"]!);
        Assert.False((bool)isRunning["data"]!);
        Assert.NotNull(isRunning["unavailable_since"]);
        using var join = await api.RequestJoinLinkAsync(meeting["join_user_url"]!, "application/json");
        var refusal = await join.ReadJsonAsync();
        Assert.Equal("WaitingForAgent", (string)refusal["err_class"]!);
        Assert.Contains("BigBlueButton", (string)refusal["err_desc"]!, StringComparison.Ordinal);

        api.StandaloneBbb.Fault = BbbFault.None;

        await RenewUntilPushedAsync(page, JsonValueKind.Null);
        Assert.Equal("""{"err":0,"data":false}""", (await GetAsync((string)meeting["is_running_url"]!)).ToJsonString());
    }

    [Fact]
    public async Task Meeting_InAPool_IsUnavailableOnlyWhileNoServerResponds()
    {
        var meeting = await CreateMeetingAsync("pool");
        var spare = api.BbbPool.Single(server => !server.Conferences.ContainsKey((string)meeting["guid"]!));
        foreach (var server in api.BbbPool)
        {
            server.Fault = BbbFault.Status500;
        }

        await api.WaitForLobbyAsync(meeting, lobby => lobby["unavailableSince"] is not null);

        spare.Fault = BbbFault.None;

        await api.WaitForLobbyAsync(meeting, lobby => lobby["unavailableSince"] is null);
    }

    private static async Task<JsonValueKind> ReadPushedOutageAsync(HubClient page)
    {
        var state = await page
            .Events.ReadAsync(Cancellation)
            .AsTask()
            .WaitAsync(TimeSpan.FromMinutes(2), TimeProvider.System, Cancellation);
        return state.Argument.GetProperty("unavailableSince").ValueKind;
    }

    /// <summary>A server that is down reports nothing, so only a renewal tells the page about it.</summary>
    private Task RenewUntilPushedAsync(HubClient page, JsonValueKind outage) =>
        Eventually.TrueAsync(async () =>
        {
            api.Renewals.RenewNow();
            return page.Events.TryPeek(out _) && await ReadPushedOutageAsync(page) == outage;
        });

    private Task<JsonNode> CreateMeetingAsync(string slug) =>
        api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                wait_for_agent = true,
            },
            slug
        );

    private async Task<JsonNode> GetAsync(string url)
    {
        using var response = await api.AdminClient.GetAsync(url.ToUri(), Cancellation);
        return await response.ReadJsonAsync();
    }
}
