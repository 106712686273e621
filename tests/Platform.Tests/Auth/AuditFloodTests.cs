using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

/// <summary>Tests that the audit log summarizes floods of similar events without losing any.</summary>
public sealed class AuditFloodTests(AuditFloodTests.Fixture server) : IClassFixture<AuditFloodTests.Fixture>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ManyDeniedRequests_ToDifferentPaths_AreSummarizedWithoutHidingOtherAuditEvents()
    {
        var api = server.Api;
        using var client = api.CreateClient();
        string[] scopes = ["console.read"];
        using var created = await client.PostAsJsonAsync("/api/tokens", new { name = "viewer", scopes }, Cancellation);
        client.DefaultRequestHeaders.Authorization = new("Bearer", (string?)(await created.ReadJsonAsync())["token"]);
        for (var number = 0; number < 250; number++)
        {
            using var harmless = await client.GetAsync($"/api/campaigns/c{number}".ToUri(), Cancellation);
        }

        using var serious = await client.DeleteAsync("/api/tokens/victim".ToUri(), Cancellation);

        var deletions = await WaitForEventsAsync(api, "DELETE /api/tokens/victim", count: 1);
        Assert.Equal("403", Assert.Single(deletions).Outcome);
        var flood = await WaitForEventsAsync(api, "GET /api/campaigns/", count: 250);
        Assert.InRange(flood.Count, 2, 210);
    }

    [Fact]
    public async Task WrongTokens_FromManyIpAddresses_AreSummarizedInTheAuditLog()
    {
        var api = server.Api;
        for (var number = 0; number < 400; number++)
        {
            using var client = api.CreateClientFromIpAddress($"10.1.{number / 200}.{1 + (number % 200)}");
            client.DefaultRequestHeaders.Authorization = new("Bearer", $"act_wrong_{number}");
            using var refused = await client.GetAsync("/api/tokens".ToUri(), Cancellation);
        }

        var guesses = await WaitForEventsAsync(api, "guess tokens", count: 400);
        Assert.InRange(guesses.Count, 2, 300);
    }

    [Fact, Slow]
    public async Task IssueManyTickets_WithAnApiToken_WritesAnAuditSummaryAtShutdown()
    {
        var api = server.Api;
        using var client = api.CreateClient();
        using var campaign = await client.PutAsJsonAsync("/api/campaigns/fair", new { name = "Fair" }, Cancellation);
        for (var number = 0; number < 30; number++)
        {
            var ticket = new { data = new { name = "Ada" } };
            using var issued = await client.PostAsJsonAsync("/qrcode/fair/save-certificate/", ticket, Cancellation);
        }

        await api.RestartAsync();

        var log = await ReadAuditLogAsync(api);
        var records = log.Where(line => line.What.StartsWith("POST /qrcode/", StringComparison.Ordinal)).ToList();
        Assert.Equal(30, records.Sum(GetEventCount));
        Assert.InRange(records.Count, 2, 3);
    }

    [Fact]
    public async Task AdministrativeActions_ThatFail_AreAllRecorded()
    {
        await using var api = new AuditApi();
        using var admin = api.CreateClientWithToken();
        for (var number = 0; number < 120; number++)
        {
            using var unknown = await admin.DeleteAsync($"/api/tokens/t{number}".ToUri(), Cancellation);
        }

        var log = await admin.GetFromJsonAsync<JsonNode>(
            "/api/audit?descending=true&search=DELETE&limit=1000",
            Cancellation
        );
        Assert.Equal(120, log!["items"]!.AsArray().Count);
    }

    [Fact]
    public async Task AuditRecords_WhileTheDatabaseFails_AreWrittenAfterItRecovers()
    {
        await using var api = new ApiFactory();
        using var admin = api.CreateClientWithToken();
        var trail = api.Services.GetRequiredService<AuditTrail>();
        await api.RejectInsertsAsync("audit_event");
        var caller = new Caller("1", "Ada", [Scopes.Admin], MethodAndPath: "PUT /backlog");
        await Task.WhenAll(
            Enumerable
                .Range(0, 1_050)
                .Select(number => trail.AddAsync(caller, PlatformAudit.Other, 200, $"item {number}"))
        );
        using var revoked = await admin.DeleteAsync("/api/tokens/victim".ToUri(), Cancellation);

        await api.StopRejectingInsertsAsync("audit_event");

        await admin.GetUntilAsync("/api/audit?descending=true&search=victim", page =>
            page["items"]!.AsArray().Count == 1
        );
        const string Backlog = "/api/audit?search=backlog&limit=1000";
        var first = await admin.GetUntilAsync(Backlog, page => page["items"]!.AsArray().Count == 1_000);
        await admin.GetUntilAsync($"{Backlog}&cursor={first["cursor"]}", page => page["items"]!.AsArray().Count == 50);
    }

    /// <summary>
    /// Returns how many events an audit row represents: 150 for a summary row that starts with "150 more", and 1 for an
    /// ordinary row.
    /// </summary>
    private static int GetEventCount(AuditEntry line) =>
        line.About.Split(' ') is [var count, "more", ..] ? int.Parse(count, CultureInfo.InvariantCulture) : 1;

    /// <summary>Writes the pending summaries, and returns an action's rows once they add up to the count.</summary>
    private static async Task<List<AuditEntry>> WaitForEventsAsync(ApiServer api, string action, int count)
    {
        List<AuditEntry> rows = [];
        await Eventually.TrueAsync(async () =>
        {
            await api.Services.GetRequiredService<AuditTrail>().FlushSummariesAsync();
            var log = await ReadAuditLogAsync(api);
            rows = [.. log.Where(line => line.What.StartsWith(action, StringComparison.Ordinal))];
            return rows.Sum(GetEventCount) == count;
        });
        return rows;
    }

    private static async Task<IReadOnlyList<AuditEntry>> ReadAuditLogAsync(ApiServer api)
    {
        using var admin = api.CreateClient();
        return (await admin.GetFromJsonAsync<FeedPage<AuditEntry>>("/api/audit?limit=1000", Cancellation))!.Items;
    }

    /// <summary>
    /// The API that these tests share. The tests do not interfere, because each one generates a different kind of audit
    /// event.
    /// </summary>
    public sealed class Fixture : IAsyncLifetime
    {
        public ApiServer Api { get; private set; } = null!;

        public async ValueTask InitializeAsync() => Api = await ApiServer.StartAsync();

        public ValueTask DisposeAsync() => Api.DisposeAsync();
    }
}
