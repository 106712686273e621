using Actors.Privacy;

namespace Actors.Platform.Tests.Privacy;

public sealed class PrivacyEndpointsTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task DataSubjectRequest_FindsExportsAndErasesAMember_AndIsAuditedWithoutTheName()
    {
        const string Surname = "Quenneville";
        using var admin = api.CreateClientWithToken();
        using var officer = await api.CreateClientWithScopesAsync("privacy.manage");
        await PostAsync(admin, "/api/print/members", new { surname = Surname, unionNumber = "privacy-1" });

        var found = await PostAsync(officer, "/api/privacy/search", new { term = Surname });
        Assert.True((bool)found["complete"]!);
        var member = Assert.Single(Assert.Single(found["groups"]!.AsArray())!["records"]!.AsArray())!;
        var record = new { kind = "print-member", id = (string)member["id"]! };
        var selection = new { records = new[] { record } };
        var export = await PostAsync(officer, "/api/privacy/export", selection);
        Assert.Contains(Surname, export.ToJsonString(), StringComparison.OrdinalIgnoreCase);
        using var document = await officer.PostAsJsonAsync("/api/privacy/export.html", selection, Cancellation);
        Assert.Equal("text/html", document.Content.Headers.ContentType?.MediaType);
        var html = await document.Content.ReadAsStringAsync(Cancellation);
        Assert.Contains(Surname, html, StringComparison.OrdinalIgnoreCase);

        var withUnknown = new { records = new[] { record, record, record with { id = Surname } } };
        await PostAsync(officer, "/api/privacy/erasures", withUnknown);
        await Poll.UntilAsync(
            async () => !(bool)(await PostAsync(officer, "/api/privacy/erasures/status", selection))["pending"]!,
            Cancellation
        );

        using var repeated = await officer.PostAsJsonAsync("/api/privacy/erasures", withUnknown, Cancellation);
        Assert.Equal(HttpStatusCode.OK, repeated.StatusCode);
        var report = await repeated.ReadJsonAsync();
        Assert.False((bool)report["pending"]!);
        Assert.False((bool)report["recordingsPending"]!);
        var entries = report["records"]!.AsArray();
        Assert.Equal(["completed", "unknown"], entries.Select(entry => (string)entry!["state"]!));
        using var gone = await officer.PostAsJsonAsync("/api/privacy/export", selection, Cancellation);
        await gone.ShouldBeProblemAsync(HttpStatusCode.NotFound, "not_found");

        var list = await officer.GetStringAsync("/api/privacy/erasures".ToUri(), Cancellation);
        Assert.Contains("print-member", list, StringComparison.Ordinal);
        Assert.DoesNotContain(ErasureFingerprint.Compute(record.kind, record.id), list, StringComparison.Ordinal);
        var log = await admin.GetFromJsonAsync<JsonNode>(
            "/api/audit?descending=true&search=/api/privacy",
            Cancellation
        );
        Assert.Contains(log!["items"]!.AsArray(), entry => (string?)entry!["about"] == "2 × print-member");
        Assert.DoesNotContain(Surname, log.ToJsonString(), StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("search", """{"term":" "}""", "invalid")]
    [InlineData("erasures", """{"records":[]}""", "invalid")]
    [InlineData("erasures", """{"records":[null]}""", "invalid")]
    [InlineData("erasures", """{"records":[{"kind":"attendee","id":""}]}""", "invalid")]
    [InlineData("erasures", """{"records":[{"kind":"event-deletion","id":"gala"}]}""", "invalid")]
    [InlineData("erasures", """{"records":[{"kind":"event-anonymisation","id":"gala"}]}""", "invalid")]
    [InlineData("erasures", """{"records":[{"kind":"staff-account","id":"1"}]}""", "missing_scope")]
    public async Task Request_ThatIsNotAllowed_IsRejected(string route, string body, string code)
    {
        using var officer = await api.CreateClientWithScopesAsync("privacy.manage");
        using var content = new StringContent(body, Encoding.UTF8, "application/json");

        using var response = await officer.PostAsync($"/api/privacy/{route}".ToUri(), content, Cancellation);

        await response.ShouldBeProblemAsync(
            code == "invalid" ? HttpStatusCode.BadRequest : HttpStatusCode.Forbidden,
            code
        );
    }

    [Fact]
    public async Task ChangeRetention_WithOneInvalidPeriod_ChangesNothing()
    {
        using var admin = api.CreateClientWithToken();
        var before = (await admin.GetFromJsonAsync<JsonNode>("/api/privacy/retention", Cancellation))!;
        var names = before["items"]!.AsArray().Select(rule => (string)rule!["name"]!).ToList();
        Assert.Distinct(names);

        foreach (var (name, period) in ((string, int)[])[(names[1], 0), (names[1], 36_501), ("no-such-rule", 30)])
        {
            var days = new Dictionary<string, int> { [names[0]] = 36_500, [name] = period };
            using var response = await admin.PutAsJsonAsync("/api/privacy/retention", new { days }, Cancellation);
            await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        }

        var after = await admin.GetFromJsonAsync<JsonNode>("/api/privacy/retention", Cancellation);
        Assert.True(JsonNode.DeepEquals(before, after));
    }

    private static async Task<JsonNode> PostAsync(HttpClient client, string path, object body)
    {
        using var response = await client.PostAsJsonAsync(path, body, Cancellation);
        response.EnsureSuccessStatusCode();
        return await response.ReadJsonAsync();
    }
}
