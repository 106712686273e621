namespace Actors.Platform.Tests.Auth;

/// <summary>Tests that issuing tickets and reading personal data are recorded in the audit log.</summary>
public sealed class AuditCoverageTests(AuditApi api) : IClassFixture<AuditApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/api/campaigns/{slug}/certificates?search=Lovelace")]
    [InlineData("/api/campaigns/{slug}/certificates/{ticket}")]
    [InlineData("/api/campaigns/{slug}/certificates/{ticket}/scans")]
    [InlineData("/api/campaigns/{slug}/certificates/{ticket}/qrcode.png")]
    [InlineData("/api/campaigns/{slug}/certificates/{ticket}/qrcode.svg")]
    [InlineData("/api/campaigns/{slug}/certificates/{ticket}/ticket.pdf")]
    [InlineData("/api/campaigns/{slug}/certificates/{ticket}/admission")]
    [InlineData("/api/campaigns/{slug}/latest-scans")]
    [InlineData("/api/campaigns/{slug}/conflicts")]
    [InlineData("/api/campaigns/{slug}/events")]
    [InlineData("/api/campaigns/{slug}/mails")]
    [InlineData("/qrcode/{slug}/get-certificate/{ticket}")]
    [InlineData("/qrcode/{slug}/get-qrcode/{ticket}")]
    [InlineData("/api/print/members")]
    [InlineData("/api/print/members?search=Lovelace")]
    [InlineData("/api/print/desk/files?search=Lovelace")]
    [InlineData("/api/print/statistics?by=member")]
    [InlineData("/api/print/statistics.csv?by=member")]
    [InlineData("/api/print/statistics.xlsx?by=member")]
    [InlineData("/api/dossiers?search=Lovelace")]
    [InlineData("/api/dossiers/problems?search=Lovelace")]
    [InlineData("/api/alerts")]
    [InlineData("/api/alerts?search=Lovelace")]
    [InlineData("/api/alerts.xlsx")]
    [InlineData("/api/20190501/alerts/download")]
    [InlineData("/api/permits/checks")]
    [InlineData("/api/push/messages")]
    [InlineData("/api/push/users")]
    [InlineData("/api/push/users/Lovelace")]
    [InlineData("/api/push/users/Lovelace/messages")]
    [InlineData("/api/groups/staff/members")]
    public async Task ReadPersonalData_Repeatedly_WritesOneAuditRecordThatOmitsTheData(string route)
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync(new { data = new { name = "Lovelace" } });
        var path = route
            .Replace("{slug}", campaign.Slug, StringComparison.Ordinal)
            .Replace("{ticket}", ticket, StringComparison.Ordinal);
        var (client, id) = await CreateAdminClientAsync();

        for (var poll = 0; poll < 3; poll++)
        {
            using var response = await client.GetAsync(path.ToUri(), Cancellation);
            response.EnsureSuccessStatusCode();
        }

        var record = Assert.Single(await ReadAuditRecordsAsync(id));
        Assert.Equal("200", (string?)record["outcome"]);
        Assert.DoesNotContain("Lovelace", record.ToJsonString(), StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain(ticket, record.ToJsonString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/qrcode/{slug}/save-certificate/", """{"data":{"name":"Lovelace"}}""")]
    [InlineData("/api/campaigns/{slug}/certificates", """{"data":{"name":"Lovelace"}}""")]
    [InlineData("/api/campaigns/{slug}/certificates/batch", """[{"data":{"name":"Lovelace"}}]""")]
    [InlineData("/api/users/Lovelace/tokens", "")]
    public async Task IssueTicket_WithAnApiToken_IsAuditedWithoutPersonalData(string route, string body)
    {
        using var campaign = await api.NewCampaignAsync();
        var (client, id) = await CreateAdminClientAsync();

        var path = route.Replace("{slug}", campaign.Slug, StringComparison.Ordinal);
        using var response = await client.PostAsync(path.ToUri(), TallyCampaign.CreateJsonContent(body), Cancellation);

        response.EnsureSuccessStatusCode();
        var record = Assert.Single(await ReadAuditRecordsAsync(id));
        Assert.DoesNotContain("Lovelace", record.ToJsonString(), StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("PUT", "/api/dossiers/123-456789")]
    [InlineData("POST", "/api/dossiers/import")]
    public async Task SaveDossier_WithAnApiToken_IsAudited(string method, string path)
    {
        var (client, id) = await CreateAdminClientAsync();
        using var request = new HttpRequestMessage(HttpMethod.Parse(method), path);
        request.Content = TallyCampaign.CreateJsonContent(new SampleDossier().Json.ToJsonString());

        using var response = await client.SendAsync(request, Cancellation);

        response.EnsureSuccessStatusCode();
        Assert.Single(await ReadAuditRecordsAsync(id));
    }

    [Theory]
    [InlineData("certificates")]
    [InlineData("snapshot")]
    public async Task DownloadRoster_ByAReader_IsAudited(string route)
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.NewCertificateAsync();
        var reader = await campaign.NewReaderAsync(new { name = "program", offline_roster = true });

        await campaign.AnonymousClient.GetStringAsync($"/pointage/{route}?uuid={reader}".ToUri(), Cancellation);

        var record = Assert.Single(await ReadAuditRecordsAsync($"reader {await campaign.GetPublicIdAsync(reader)}"));
        Assert.DoesNotContain(reader, record.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ReadMetadata_ByAReader_IsAuditedWithoutCredentials()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync();
        var reader = await campaign.NewReaderAsync(new { name = "program" });
        var path = $"/qrcode/{campaign.Slug}/read-metadata/{reader}?certificate={ticket}";

        await campaign.AnonymousClient.GetStringAsync(path.ToUri(), Cancellation);

        var record = Assert.Single(await ReadAuditRecordsAsync($"reader {await campaign.GetPublicIdAsync(reader)}"));
        Assert.DoesNotContain(reader, record.ToJsonString(), StringComparison.Ordinal);
        Assert.DoesNotContain(ticket, record.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task DeleteMember_ByNumber_RecordsTheMemberIdInTheAuditLog()
    {
        using var admin = api.CreateClientWithToken();
        var member = new { surname = "Lovelace", unionNumber = "108" };
        using var added = await admin.PostAsJsonAsync("/api/print/members", member, Cancellation);
        var (client, id) = await CreateAdminClientAsync();

        using var deleted = await client.DeleteAsync("/api/print/members/108".ToUri(), Cancellation);

        var record = Assert.Single(await ReadAuditRecordsAsync(id));
        Assert.Equal($"member {(await added.ReadJsonAsync())["id"]}", (string?)record["about"]);
    }

    [Fact]
    public async Task CreateToken_WithALongNameAndAllScopes_RecordsEveryScope()
    {
        var (client, id) = await CreateAdminClientAsync();
        var token = new { name = new string('n', 100), scopes = ApiModules.Access.AllScopes.Reverse() };

        using var created = await client.PostAsJsonAsync("/api/tokens", token, Cancellation);

        var record = Assert.Single(await ReadAuditRecordsAsync(id));
        Assert.EndsWith(string.Join(' ', token.scopes), (string?)record["about"], StringComparison.Ordinal);
    }

    private async Task<(HttpClient Client, string Id)> CreateAdminClientAsync()
    {
        using var admin = api.CreateClientWithToken();
        string[] scopes = ["admin"];
        using var created = await admin.PostAsJsonAsync("/api/tokens", new { name = "program", scopes }, Cancellation);
        var token = await created.ReadJsonAsync();
        return (api.CreateClientWithToken((string)token["token"]!), (string)token["id"]!);
    }

    private async Task<List<JsonNode>> ReadAuditRecordsAsync(string tokenId)
    {
        using var admin = api.CreateClientWithToken();
        var log = await admin.GetFromJsonAsync<JsonNode>("/api/audit?limit=1000", Cancellation);
        return
        [
            .. log!["items"]!.AsArray().OfType<JsonNode>().Where(line => $"{line["who"]}" == $"program ({tokenId})"),
        ];
    }
}
