namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the routes for campaigns and their event logs, including authorization.</summary>
public sealed partial class CampaignRouteTests(SharedApiFactory api)
{
    [Fact]
    public async Task Put_ExistingCampaign_RenamesIt()
    {
        using var campaign = await api.NewCampaignAsync();

        using var renamed = await campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}".ToUri(),
            new { name = "The market" },
            TestContext.Current.CancellationToken
        );
        using var read = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}".ToUri(),
            TestContext.Current.CancellationToken
        );

        var response = await read.ReadJsonAsync();
        Assert.Equal((campaign.Slug, "The market"), ((string)response["slug"]!, (string)response["name"]!));
        Assert.Equal(HttpStatusCode.OK, renamed.StatusCode);
        Assert.Single(response["keyIds"]!.AsArray());
    }

    [Theory]
    [InlineData("Fair", """{"name":"x"}""", "invalid")]
    [InlineData("a.b", """{"name":"x"}""", "invalid")]
    [InlineData("fair", """{"name":""}""", "invalid")]
    [InlineData("fair", """{"name":"a\u0001"}""", "invalid")]
    [InlineData("fair", """{"title":"x"}""", "invalid")]
    [InlineData("fair", "{", "malformed")]
    public async Task Put_InvalidValues_ReturnsBadRequest(string slug, string body, string code)
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PutAsync(
            $"/api/campaigns/{slug}".ToUri(),
            TallyCampaign.CreateJsonContent(body),
            TestContext.Current.CancellationToken
        );
        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, code);
    }

    [Fact]
    public async Task Events_AreListedInTheOrderReceived()
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, reader) = (await campaign.NewCertificateAsync(), await campaign.NewReaderAsync());
        var ids = new List<string>();
        for (var i = 0; i < 3; i++)
        {
            ids.Add(Guid.NewGuid().ToString());
            await campaign.SyncAsync(
                reader,
                new
                {
                    events = new[] { TallyCampaign.CreateScan(certificate, ids[i]) },
                    now = TallyCampaign.UnixSecondsNow - 100,
                }
            );
        }

        using var first = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/events?limit=2".ToUri(),
            TestContext.Current.CancellationToken
        );
        var page = await first.ReadJsonAsync();
        Assert.Equal(ids.Take(2), page["items"]!.AsArray().Select(e => (string)e!["id"]!));
        var logged = page["items"]![0]!;
        Assert.Equal(
            (certificate, await campaign.GetPublicIdAsync(reader), "seen", "checkedIn"),
            (
                (string)logged["certificateId"]!,
                (string)logged["readerId"]!,
                (string)logged["type"]!,
                (string)logged["effect"]!
            )
        );
        Assert.Equal(100, (double)logged["offset"]!, tolerance: 30);
        Assert.NotNull((DateTimeOffset?)logged["readerTime"]);
        Assert.NotNull((DateTimeOffset?)logged["receivedTime"]);
        Assert.Equal("admitted", (string?)logged["answer"]);

        using var second = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/events?cursor={(string)page["cursor"]!}".ToUri(),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(ids.Skip(2), (await second.ReadJsonAsync())["items"]!.AsArray().Select(e => (string)e!["id"]!));

        using var statistics = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/statistics".ToUri(),
            TestContext.Current.CancellationToken
        );
        var counts = await statistics.ReadJsonAsync();
        Assert.Equal(
            (3, 1, 2),
            ((int)counts["seen"]!, (int)counts["checkIns"]!, (int)counts["answers"]!["duplicate"]!)
        );
        Assert.Equal("Gate", (string?)counts["readers"]![0]!["readerName"]);
    }

    [Theory]
    [InlineData("events?cursor=x")]
    [InlineData("events?limit=0")]
    [InlineData("events?limit=1001")]
    [InlineData("events?limit=many")]
    public async Task Events_InvalidQuery_ReturnsBadRequest(string query)
    {
        using var campaign = await api.NewCampaignAsync();
        using var response = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/{query}".ToUri(),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(
            (HttpStatusCode.BadRequest, "application/problem+json"),
            (response.StatusCode, response.Content.Headers.ContentType?.MediaType)
        );
    }

    [Fact]
    public async Task Events_NonNumericLimit_NamesTheParameter()
    {
        using var campaign = await api.NewCampaignAsync();
        using var response = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/events?limit=many".ToUri(),
            TestContext.Current.CancellationToken
        );
        Assert.Contains(
            "limit must be a whole number",
            await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("GET", "none")]
    [InlineData("GET", "none/keys")]
    [InlineData("POST", "none/keys")]
    [InlineData("GET", "none/events")]
    [InlineData("GET", "none/statistics")]
    [InlineData("GET", "NONE/events")]
    public async Task AnyRoute_UnknownCampaign_ReturnsNotFound(string method, string route)
    {
        using var client = api.CreateClientWithToken();
        using var request = new HttpRequestMessage(new HttpMethod(method), $"/api/campaigns/{route}");
        using var response = await client.SendAsync(request, TestContext.Current.CancellationToken);
        await response.ShouldBeProblemAsync(HttpStatusCode.NotFound, "campaign_unknown");
    }

    [Fact]
    public async Task Revoke_UnknownOrForeignCertificate_ReturnsNotFound()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        foreach (var uuid in new[] { Guid.NewGuid().ToString(), "x", await other.NewCertificateAsync() })
        {
            using var response = await campaign.StaffClient.PostAsync(
                $"/api/campaigns/{campaign.Slug}/certificates/{uuid}/revoke".ToUri(),
                content: null,
                TestContext.Current.CancellationToken
            );
            await response.ShouldBeProblemAsync(HttpStatusCode.NotFound, "certificate_unknown");
        }
    }

    [Theory]
    [InlineData("PUT", "/api/campaigns/x", "tally.admin", false)]
    [InlineData("GET", "/api/campaigns/x", "tally.read", false)]
    [InlineData("POST", "/api/campaigns/x/keys", "tally.admin", false)]
    [InlineData("GET", "/api/campaigns/x/events", "tally.read", false)]
    [InlineData("GET", "/api/campaigns/x/statistics", "tally.read", false)]
    [InlineData("GET", "/api/campaigns/x/certificates/00112233-4455-6677-8899-aabbccddeeff", "tally.read", false)]
    [InlineData("POST", "/api/campaigns/x/certificates", "tally.write", false)]
    [InlineData(
        "POST",
        "/api/campaigns/x/certificates/00112233-4455-6677-8899-aabbccddeeff/revoke",
        "tally.write",
        false
    )]
    [InlineData("POST", "/qrcode/x/save-certificate", "tally.write", true)]
    [InlineData("POST", "/qrcode/x/save-certificate/00112233-4455-6677-8899-aabbccddeeff", "tally.write", true)]
    [InlineData("GET", "/qrcode/x/get-certificate/00112233-4455-6677-8899-aabbccddeeff", "tally.write", true)]
    [InlineData("POST", "/qrcode/x/save-reader", "tally.write", true)]
    [InlineData("POST", "/qrcode/x/save-reader/00112233-4455-6677-8899-aabbccddeeff", "tally.write", true)]
    [InlineData("GET", "/qrcode/x/get-reader/00112233-4455-6677-8899-aabbccddeeff", "tally.write", true)]
    public async Task StaffRoute_WithoutItsScope_IsRefused(string method, string route, string scope, bool envelope)
    {
        string[] all = ["tally.admin", "tally.read", "tally.write"];
        using var stranger = api.CreateClient();
        using var wrong = await api.CreateClientWithScopesAsync([.. all.Where(other => other != scope)]);
        using var right = await api.CreateClientWithScopesAsync(scope);

        await ShouldBeAsync(stranger, HttpStatusCode.Unauthorized, "unauthenticated");
        await ShouldBeAsync(wrong, HttpStatusCode.Forbidden, "missing_scope");
        using var allowed = await SendAsync(right);
        Assert.False(
            allowed.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden,
            allowed.StatusCode.ToString()
        );

        async Task ShouldBeAsync(HttpClient client, HttpStatusCode status, string code)
        {
            if (envelope)
            {
                await TallyCampaign.AssertErrorAsync(await SendAsync(client), status, code);
                return;
            }

            using var response = await SendAsync(client);
            await response.ShouldBeProblemAsync(status, code);
        }

        async Task<HttpResponseMessage> SendAsync(HttpClient client)
        {
            using var request = new HttpRequestMessage(new HttpMethod(method), route);
            if (method != "GET")
            {
                request.Content = TallyCampaign.CreateJsonContent("{}");
            }

            return await client.SendAsync(request, TestContext.Current.CancellationToken);
        }
    }
}
