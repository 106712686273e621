using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

/// <summary>Tests the contents and paging of the audit log.</summary>
public sealed class AuditTests(AuditApi api) : IClassFixture<AuditApi>
{
    private static readonly string[] s_auditReadScopes = ["audit.read"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/api/print/members/import", "/api/print/members/…", "Surname,Member number\nLee,7")]
    [InlineData(
        "/api/permits/import",
        "/api/permits/import",
        "Last name,Valid from,Expiry date\nLee,2020-01-31,2098-01-31"
    )]
    public async Task ImportPreview_WhichShowsStoredPeople_IsRecorded(string path, string maskedPath, string csv)
    {
        using var admin = api.CreateClientWithToken();
        using var file = new StringContent(csv, encoding: null, "text/csv");

        using var preview = await admin.PostAsync($"{path}?preview=true".ToUri(), file, Cancellation);

        Assert.Equal(HttpStatusCode.OK, preview.StatusCode);
        Assert.Contains(await ReadWholeAuditLogAsync(admin), line => (string?)line["what"] == $"POST {maskedPath}");
    }

    [Fact]
    public async Task AuditLog_AfterTokenOperations_RecordsCallerAndActionButNoSecrets()
    {
        using var admin = api.CreateClientWithToken();
        using var created = await admin.PostAsJsonAsync(
            "/api/tokens",
            new { name = "auditor", scopes = s_auditReadScopes },
            Cancellation
        );
        var token = await created.ReadJsonAsync();
        var id = (string)token["id"]!;
        var secret = (string)token["token"]!;
        using var wrong = api.CreateClientWithToken("act_wrong_one");
        using var refused = await wrong.GetAsync("/api/tokens".ToUri(), Cancellation);
        using var auditor = api.CreateClientWithToken(secret);
        using var forbidden = await auditor.DeleteAsync($"/api/tokens/{id}".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.Forbidden, forbidden.StatusCode);
        using var revoked = await admin.DeleteAsync("/api/tokens/unknown".ToUri(), Cancellation);

        var log = await ReadWholeAuditLogAsync(auditor);

        Assert.Contains(log, line =>
            IsMatchingRecord(line, "admin (", "POST /api/tokens", $"auditor ({id}): audit.read", "201")
        );
        Assert.Contains(log, line => IsMatchingRecord(line, "", "guess tokens", "", "wrong"));
        Assert.Contains(log, line => IsMatchingRecord(line, $"auditor ({id})", $"DELETE /api/tokens/{id}", "", "403"));
        Assert.Contains(log, line => IsMatchingRecord(line, "admin (", "DELETE /api/tokens/unknown", "", "404"));
        Assert.All(
            log.Where(line => $"{line["what"]}".StartsWith("DELETE /api/tokens/", StringComparison.Ordinal)),
            line => Assert.Equal("platform.revoke_token", (string?)line["action"])
        );
        Assert.DoesNotContain(log, line =>
            line.ToJsonString().Contains(secret, StringComparison.Ordinal)
            || line.ToJsonString().Contains("act_wrong_one", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Audit_OfAConsolePage_CountsItsUsersReadsButNotItsRefreshes()
    {
        using var admin = api.CreateClientWithToken();
        var trail = api.Services.GetRequiredService<AuditTrail>();
        var caller = new Caller("1", "watcher", []) { IsConsole = true, Visit = new PageVisit() };

        await trail.AddAccessAsync(caller, PlatformAudit.ViewTeam, "members");
        await PageVisit.RefreshAsync(() => trail.AddAccessAsync(caller, PlatformAudit.ViewTeam, "members"));
        await PageVisit.RefreshAsync(() => trail.AddAccessAsync(caller, PlatformAudit.ViewTeam, "files"));
        await PageVisit.RefreshAsync(() => trail.AddAccessAsync(caller, PlatformAudit.ViewTeam, "files"));
        await trail.AddAccessAsync(caller, PlatformAudit.ViewTeam, "members");
        await trail.FlushSummariesAsync();

        var log = JsonNode.Parse(await admin.GetStringAsync("/api/audit?search=watcher".ToUri(), Cancellation))!;
        Assert.Equal(
            ["members", "files", "1 more"],
            log["items"]!.AsArray().Select(entry => ((string)entry!["about"]!).Split(" from ")[0])
        );
    }

    [Fact]
    public async Task Audit_WithFilters_IsPagedInBothDirections()
    {
        using var admin = api.CreateClientWithToken();
        var trail = api.Services.GetRequiredService<AuditTrail>();
        foreach (var outcome in (string[])["200", "403", "201"])
        {
            await trail.AddAsync(new AuditEvent(PlatformAudit.RecordBackup, "pager", "", "backup", "", outcome));
        }

        var oldest = await AssertPageAsync("", "200", "403");
        var rest = await AssertPageAsync($"cursor={oldest.Cursor}", "201");
        Assert.Equal(rest.Cursor, (await AssertPageAsync($"cursor={rest.Cursor}")).Cursor);

        var newest = await AssertPageAsync("descending=true", "201", "403");
        Assert.Null((await AssertPageAsync($"descending=true&cursor={newest.Cursor}", "200")).Cursor);

        await AssertPageAsync("refused=true", "403");
        await AssertPageAsync("from=2001-01-01&to=2099-01-01", "200", "403");
        var zone = api.Services.GetRequiredService<PublicOptions>().Zone;
        var day = DateOnly.FromDateTime(zone.ToLocalTime(oldest.Items[^1].Time));
        await AssertPageAsync($"to={day:O}", "200", "403");
        await AssertPageAsync($"from=2099-01-01&cursor={oldest.Cursor}");
        await AssertPageAsync($"to=2001-01-01&descending=true&cursor={newest.Cursor}");

        async Task<FeedPage<AuditEntry>> AssertPageAsync(string query, params string[] outcomes)
        {
            var path = $"/api/audit?search=pager&limit=2&{query}";
            var page = await admin.GetFromJsonAsync<FeedPage<AuditEntry>>(path, Cancellation);
            Assert.Equal(outcomes, page!.Items.Select(entry => entry.Outcome));
            return page;
        }
    }

    [Theory]
    [InlineData("cursor=x")]
    [InlineData("to=tomorrow")]
    [InlineData("limit=0")]
    [InlineData("limit=1001")]
    public async Task Audit_WithAnInvalidQuery_ReturnsBadRequest(string query)
    {
        using var admin = api.CreateClientWithToken();
        using var response = await admin.GetAsync($"/api/audit?{query}".ToUri(), Cancellation);
        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }

    private static bool IsMatchingRecord(JsonNode line, string who, string what, string about, string outcome) =>
        ((string)line["who"]!).StartsWith(who, StringComparison.Ordinal)
        && (string)line["what"]! == what
        && (string)line["about"]! == about
        && (string)line["outcome"]! == outcome;

    private static async Task<List<JsonNode>> ReadWholeAuditLogAsync(HttpClient client)
    {
        var log = new List<JsonNode>();
        var cursor = "";
        var more = true;
        while (more)
        {
            var page = await client.GetFromJsonAsync<JsonNode>($"/api/audit?limit=2&cursor={cursor}", Cancellation);
            log.AddRange(page!["items"]!.AsArray()!);
            cursor = (string)page["cursor"]!;
            more = page["items"]!.AsArray().Count > 0;
        }

        return log;
    }
}
