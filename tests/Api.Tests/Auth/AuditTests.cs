namespace Actors.Api.Tests.Auth;

/// <summary>Tests the contents and paging of the audit log.</summary>
public sealed class AuditTests(AuditApi api) : IClassFixture<AuditApi>
{
    private static readonly string[] AuditRead = ["audit.read"];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Audit_OfTokensAndWrongOnes_SaysWhoDidWhatWithoutSecrets()
    {
        using var admin = api.CreateClientWith();
        using var made = await admin.PostAsJsonAsync("/api/tokens", new { name = "auditor", scopes = AuditRead }, Stop);
        var token = await made.ReadJsonAsync();
        var id = (string)token["id"]!;
        var secret = (string)token["token"]!;
        using var wrong = api.CreateClientWith("act_wrong_one");
        using var refused = await wrong.GetAsync("/api/tokens".ToUri(), Stop);
        using var auditor = api.CreateClientWith(secret);
        using var forbidden = await auditor.DeleteAsync($"/api/tokens/{id}".ToUri(), Stop);
        Assert.Equal(HttpStatusCode.Forbidden, forbidden.StatusCode);
        using var revoked = await admin.DeleteAsync("/api/tokens/unknown".ToUri(), Stop);

        var log = await ReadAllAsync(auditor);

        Assert.Contains(log, line => Is(line, "admin (", "POST /api/tokens", $"auditor ({id}): audit.read", "201"));
        Assert.Contains(log, line => Is(line, "", "guess tokens", "", "wrong"));
        Assert.Contains(log, line => Is(line, $"auditor ({id})", $"DELETE /api/tokens/{id}", "", "403"));
        Assert.Contains(log, line => Is(line, "admin (", "DELETE /api/tokens/unknown", "", "404"));
        Assert.DoesNotContain(log, line =>
            line.ToJsonString().Contains(secret, StringComparison.Ordinal)
            || line.ToJsonString().Contains("act_wrong_one", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("cursor=x")]
    [InlineData("limit=0")]
    [InlineData("limit=1001")]
    public async Task Audit_OfWhatIsNone_IsRefused(string query)
    {
        using var admin = api.CreateClientWith();
        using var answer = await admin.GetAsync($"/api/audit?{query}".ToUri(), Stop);
        await answer.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }

    private static bool Is(JsonNode line, string who, string what, string about, string outcome) =>
        ((string)line["who"]!).StartsWith(who, StringComparison.Ordinal)
        && (string)line["what"]! == what
        && (string)line["about"]! == about
        && (string)line["outcome"]! == outcome;

    private static async Task<List<JsonNode>> ReadAllAsync(HttpClient client)
    {
        var log = new List<JsonNode>();
        var cursor = "";
        var more = true;
        while (more)
        {
            var page = await client.GetFromJsonAsync<JsonNode>($"/api/audit?limit=2&cursor={cursor}", Stop);
            log.AddRange(page!["events"]!.AsArray()!);
            cursor = (string)page["cursor"]!;
            more = (bool)page["more"]!;
        }

        return log;
    }
}
