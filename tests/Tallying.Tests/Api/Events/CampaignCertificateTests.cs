using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using PdfSharp.Pdf.IO;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests creating, editing and downloading one certificate, and what the desk can read.</summary>
public sealed class CampaignCertificateTests(SharedApiFactory api) : IAsyncLifetime
{
    private TallyCampaign _campaign = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private HttpClient Staff => _campaign.StaffClient;

    private string Certificates => $"/api/campaigns/{_campaign.Slug}/certificates";

    public async ValueTask InitializeAsync() => _campaign = await api.NewCampaignAsync();

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Post_WithAnEndDate_CreatesATicketThatEndsInTheCampaignsTimeZone()
    {
        await _campaign.PutAsync("", new { name = "Fair", timeZone = "Asia/Tokyo" });
        var body = new { data = new { name = "Ada" }, validityEnd = "2130-01-01" };

        using var created = await Staff.PostAsJsonAsync(Certificates, body, Cancellation);

        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        var ticket = (await Staff.GetFromJsonAsync<JsonNode>(created.Headers.Location, Cancellation))!;
        Assert.Equal(new DateTimeOffset(2130, 1, 1, 15, 0, 0, TimeSpan.Zero), (DateTimeOffset)ticket["validityEnd"]!);
        Assert.StartsWith("AC1:", (string?)ticket["qrcodeText"], StringComparison.Ordinal);
        var page = await _campaign.AnonymousClient.GetStringAsync((string?)ticket["ticketUrl"], Cancellation);
        Assert.Contains("Ada", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Put_Twice_ReplacesTheContentAndKeepsTheBlock()
    {
        var path = $"{Certificates}/{Guid.NewGuid()}";
        var first = new { metadata = new { seat = "A2" }, blocked = true };

        using var created = await Staff.PutAsJsonAsync(path, first, Cancellation);
        using var replaced = await Staff.PutAsJsonAsync(path, new { data = new { name = "Ada" } }, Cancellation);

        Assert.Equal((HttpStatusCode.Created, HttpStatusCode.OK), (created.StatusCode, replaced.StatusCode));
        Assert.Equal(path, created.Headers.Location?.OriginalString);
        var ticket = await replaced.ReadJsonAsync();
        Assert.Equal("Ada", (string?)ticket["data"]!["name"]);
        Assert.Empty(ticket["metadata"]!.AsObject());
        Assert.True((bool)ticket["blocked"]!);
    }

    [Fact]
    public async Task Patch_ToAnotherSessionOfARetriedSeries_MovesTheValidityAndThePlace()
    {
        await _campaign.PutAsync("", new { name = "Workshop", timeZone = "Asia/Tokyo" });
        var sessions = $"/api/campaigns/{_campaign.Slug}/sessions";
        var series = new
        {
            start = "2130-01-04T14:00",
            end = "2130-01-04T16:00",
            places = 12,
            repeat = "FREQ=WEEKLY;COUNT=2",
        };
        using var created = await Staff.PostAsJsonAsync(sessions, series, Cancellation);
        using var retried = await Staff.PostAsJsonAsync(sessions, series, Cancellation);
        var ids = (await retried.ReadJsonAsync())["items"]!.AsArray().Select(item => (string?)item!["id"]).ToList();
        var path = $"{Certificates}/{Guid.NewGuid()}";
        using var issued = await Staff.PutAsJsonAsync(path, new { sessionId = ids[0] }, Cancellation);

        using var moved = await Staff.PatchAsJsonAsync(path, new { sessionId = ids[1] }, Cancellation);

        Assert.Equal(ids[0], (string?)(await issued.ReadJsonAsync())["sessionId"]);
        var ticket = (await Staff.GetFromJsonAsync<JsonNode>(path, Cancellation))!;
        Assert.Equal("2130-01-11T04:00:00Z", Times.Format((DateTimeOffset)ticket["validityStart"]!));
        var list = (await Staff.GetFromJsonAsync<JsonNode>(sessions, Cancellation))!;
        Assert.Equal([12, 11], list["items"]!.AsArray().Select(item => (int)item!["free"]!));
    }

    [Theory]
    [InlineData("""{"sessionId":"monday"}""", "sessionId")]
    [InlineData("""{"validityStart":"soon"}""", "validityStart")]
    [InlineData("""{"validityStart":"2130-01-03","validityEnd":"2130-01-01"}""", "validityEnd")]
    [InlineData("""{"validity_end":"2130-01-01"}""", "validity_end")]
    [InlineData("""{"metadata":{"":"x"}}""", "metadata")]
    [InlineData("""{"barcodes":[null]}""", "barcodes")]
    public async Task Post_WithAnInvalidField_NamesIt(string json, string field)
    {
        using var response = await Staff.PostAsJsonAsync(Certificates, JsonNode.Parse(json), Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal(field, Assert.Single((await response.ReadJsonAsync())["errors"]!.AsObject()).Key);
    }

    /// <remarks>Kestrel enforces the limit, but the test server does not.</remarks>
    [Theory]
    [InlineData("addCertificate")]
    [InlineData("addOrUpdateCertificate")]
    public void Save_HasTheBodyLimitOfOneEntity(string operation)
    {
        var endpoints = api.Services.GetRequiredService<IEndpointAddressScheme<string>>().FindEndpoints(operation);

        var limit = Assert.Single(endpoints).Metadata.GetMetadata<IRequestSizeLimitMetadata>();

        Assert.Equal(256L << 10, limit?.MaxRequestBodySize);
    }

    [Fact]
    public async Task Get_WithOnlyTheReadScope_OmitsEverythingThatAdmits()
    {
        using var viewer = await api.CreateClientWithScopesAsync("tally.read");
        var id = await _campaign.NewCertificateAsync();

        var ticket = (await viewer.GetFromJsonAsync<JsonNode>($"{Certificates}/{id}", Cancellation))!;

        string[] secrets = ["code", "qrcodeUrl", "qrcodeText", "ticketUrl"];
        Assert.All(secrets, name => Assert.Null(ticket[name]));
    }

    [Theory]
    [InlineData("qrcode.png?label=true", "PNG")]
    [InlineData("qrcode.svg", "<svg")]
    [InlineData("ticket.pdf?language=fr", "%PDF")]
    public async Task File_IsServedOnlyInItsCampaignAndUntilTheTicketIsRevoked(string file, string signature)
    {
        using var other = await api.NewCampaignAsync();
        var id = await _campaign.NewCertificateAsync();

        var content = await Staff.GetByteArrayAsync($"{Certificates}/{id}/{file}", Cancellation);
        using var foreign = await Staff.GetAsync($"/api/campaigns/{other.Slug}/certificates/{id}/{file}", Cancellation);
        await _campaign.RevokeAsync(id);
        using var revoked = await Staff.GetAsync($"{Certificates}/{id}/{file}", Cancellation);

        Assert.Contains(signature, Encoding.Latin1.GetString(content), StringComparison.Ordinal);
        await foreign.ShouldBeProblemAsync(HttpStatusCode.NotFound, "certificate_unknown");
        await revoked.ShouldBeProblemAsync(HttpStatusCode.Conflict, "certificate_revoked");
    }

    [Theory]
    [InlineData("", "de")]
    [InlineData("?language=es", "es")]
    public async Task Pdf_IsInTheHoldersLanguage_UnlessAnotherIsRequested(string query, string expected)
    {
        var id = Guid.NewGuid();
        await _campaign.PutAsync(
            $"/certificates/{id}",
            new { data = new { name = "Ada" }, metadata = new { locale = "de" } }
        );

        var content = await Staff.GetByteArrayAsync($"{Certificates}/{id}/ticket.pdf{query}", Cancellation);

        using var file = new MemoryStream(content);
        using var pdf = PdfReader.Open(file, PdfDocumentOpenMode.Import);
        Assert.Equal(expected, pdf.Language);
    }

    [Fact]
    public async Task MetadataNames_ArePaged()
    {
        await _campaign.NewCertificateAsync(new { metadata = new { seat = "12", diet = "none" } });

        var page = await _campaign.GetAsync("/metadata-names?limit=1");

        Assert.Equal((1, 2), (page["items"]!.AsArray().Count, (int)page["total"]!));
    }

    [Fact]
    public async Task Desks_ForALimitedToken_ShowOnlyItsCampaignAndZones()
    {
        using var other = await api.NewCampaignAsync();
        await _campaign.PutAsync("/zones/lounge", new { name = "Lounge" });
        using var client = await api.CreateLimitedClientAsync(_campaign.Slug, "tally.desk");

        var desks = (await client.GetFromJsonAsync<JsonNode>("/api/desks", Cancellation))!;
        var desk = (await client.GetFromJsonAsync<JsonNode>($"/api/campaigns/{_campaign.Slug}/desk", Cancellation))!;

        Assert.Equal(_campaign.Slug, (string?)Assert.Single(desks["items"]!.AsArray())!["slug"]);
        Assert.Equal(["main", "lounge"], desk["zones"]!.AsArray().Select(zone => (string)zone!["id"]!));
    }
}
