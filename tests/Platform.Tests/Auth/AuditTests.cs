namespace Actors.Platform.Tests.Auth;

/// <summary>Tests the contents and paging of the audit log.</summary>
public sealed class AuditTests(AuditApi api) : IClassFixture<AuditApi>
{
    private static readonly string[] s_auditReadScopes = ["audit.read"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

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
        Assert.DoesNotContain(log, line =>
            line.ToJsonString().Contains(secret, StringComparison.Ordinal)
            || line.ToJsonString().Contains("act_wrong_one", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("cursor=x")]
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
            log.AddRange(page!["events"]!.AsArray()!);
            cursor = (string)page["cursor"]!;
            more = (bool)page["more"]!;
        }

        return log;
    }
}
