namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the routes under <c>/qrcode</c> with Publik's signed URLs and template bodies.</summary>
public sealed class PublikTicketTests(SharedApiFactory api)
{
    [Theory]
    [InlineData("""{"data/plate":"AB-123-CD","data/seats":2}""", """{"plate":"AB-123-CD","seats":"2"}""")]
    [InlineData("""{"data/a":"1","data":{"b":"2"}}""", """{"a":"1","b":"2"}""")]
    [InlineData("""{"data":{"a":"1"},"data/b":"2"}""", """{"a":"1","b":"2"}""")]
    [InlineData("""{"data/a":"1","data":null}""", """{"a":"1"}""")]
    [InlineData("""{"data":"","data/a":"1"}""", """{"a":"1"}""")]
    [InlineData("""{"data/a":null,"data/b":""}""", """{"a":"","b":""}""")]
    [InlineData("""{"Data/0":"x","other/a":1,"other":2,"data_source":"y"}""", """{"0":"x"}""")]
    [InlineData("""{"data":"","metadata":null,"blocked":"","barcodes":"","validity_end":""}""", "{}")]
    [InlineData("""{"id":"23","fields":{"a":"form"},"extra":{"data":{"a":"1"}}}""", """{"a":"1"}""")]
    [InlineData("""{"data/a":"1","extra":{"data/b":"2","other":3}}""", """{"a":"1","b":"2"}""")]
    [InlineData("""{"data/a":"1","extra":"x"}""", """{"a":"1"}""")]
    [InlineData(null, "{}")]
    public async Task SaveCertificate_TemplateBody_KeepsAllTheData(string? body, string expected)
    {
        using var campaign = await api.NewCampaignAsync();

        var saved = await SaveAndReadAsync(campaign, "certificate", body);

        Assert.Equal(expected, saved["data"]!.ToJsonString());
    }

    [Theory]
    [InlineData("""{"data":"x","data/a":"1"}""", "'data' is given twice")]
    [InlineData("""{"data":{"a":"1"},"data/a":"2"}""", "'data' is given twice")]
    [InlineData("""{"validity_end":"2200-01-01","validityEnd":"2200-01-02"}""", "'validity_end' is given twice")]
    [InlineData("""{"data/a":"1","extra":{"data/a":"2"}}""", "'data' is given twice")]
    [InlineData("""{"fields":{},"extra":{"data.plate":"AB"}}""", "'data/name'")]
    [InlineData("""{"data.plate":"AB"}""", "'data/name'")]
    [InlineData("""{"data[plate]":"AB"}""", "'data/name'")]
    [InlineData("""{"data/car/plate":"AB"}""", "$.data. Use an object whose values are texts")]
    [InlineData("""{"data":"AB"}""", "$.data. Use an object whose values are texts")]
    [InlineData("""{"note/text":"AB"}""", "'note' must be text")]
    [InlineData("""{"blocked":"Oui"}""", "blocked must be true or false")]
    [InlineData("""{"barcodes/first":"abcdef"}""", "'barcodes' must be a list")]
    [InlineData("""{"validity_end":"31/12/2200"}""", "$.validity_end. Use ISO 8601")]
    public async Task SaveCertificate_UnusableValue_IsRefusedWithTheReason(string body, string reason)
    {
        using var campaign = await api.NewCampaignAsync();

        using var response = await PublikSite.PostAsync(
            campaign.StaffClient,
            $"/qrcode/{campaign.Slug}/save-certificate/",
            body
        );

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(reason, (string?)(await response.ReadJsonAsync())["err_desc"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"data/name":"Zoé"}""")]
    [InlineData("""{"data":{"name":"Zoé"}}""")]
    public async Task SaveCertificate_BodyInLatin1_IsRefused(string body)
    {
        using var campaign = await api.NewCampaignAsync();
        using var content = new StringContent(body, Encoding.Latin1, "application/json");

        using var response = await campaign.StaffClient.PostAsync(
            $"/qrcode/{campaign.Slug}/save-certificate/".ToUri(),
            content,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains("Unicode", (string?)(await response.ReadJsonAsync())["err_desc"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task SaveCertificate_ValidForOneDay_IncludesThatDay()
    {
        using var campaign = await api.NewCampaignAsync();
        const string Body = """{"validity_start":"2200-01-01","validity_end":"2200-01-01","blocked":"True"}""";

        var saved = await SaveAndReadAsync(campaign, "certificate", Body);

        var period = (DateTimeOffset)saved["validity_end"]! - (DateTimeOffset)saved["validity_start"]!;
        Assert.Equal(TimeSpan.FromDays(1), period);
        Assert.True((bool)saved["blocked"]!);
    }

    [Theory]
    [InlineData("""{"enable_tallying":"True","offline_roster":"False","readable_metadatas":"a, b"}""", true, "a,b")]
    [InlineData("""{"tally":"true","readable_metadatas/1":"b","readable_metadatas/0":"a"}""", true, "a,b")]
    [InlineData("""{"enable_tallying":"False","readable_metadatas":["a",null,""]}""", false, "a")]
    [InlineData("""{"name":"","enable_tallying":"","zone":"","direction":"","gate":null}""", false, "")]
    [InlineData("""{"name":7,"gate":true,"readable_metadatas":[1,"b"]}""", false, "1,b")]
    [InlineData("""{"readable_metadatas":7}""", false, "7")]
    [InlineData(null, false, "")]
    public async Task SaveReader_TemplateBody_IsUnderstood(string? body, bool tallies, string metadata)
    {
        using var campaign = await api.NewCampaignAsync();

        var saved = await SaveAndReadAsync(campaign, "reader", body);

        Assert.Equal((tallies, metadata), ((bool)saved["enable_tallying"]!, (string)saved["readable_metadatas"]!));
    }

    private static async Task<JsonNode> SaveAndReadAsync(TallyCampaign campaign, string kind, string? body)
    {
        var site = await PublikSite.CreateAsync(campaign.StaffClient, "tally.write");
        var saveUrl = site.Sign($"/qrcode/{campaign.Slug}/save-{kind}/");
        var saved = await TallyCampaign.ReadDataAsync(
            await PublikSite.PostAsync(campaign.AnonymousClient, saveUrl, body)
        );
        var getUrl = site.Sign($"/qrcode/{campaign.Slug}/get-{kind}/{saved["uuid"]}");
        return await TallyCampaign.ReadDataAsync(
            await campaign.AnonymousClient.GetAsync(getUrl.ToUri(), TestContext.Current.CancellationToken)
        );
    }
}
