namespace Actors.Tallying.Tests.Api;

public sealed class CampaignLifecycleRouteTests(TallyApi api) : IClassFixture<TallyApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Archive_Campaign_HidesItAndRefusesTicketsButKeepsScans()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var ticket = await campaign.NewCertificateAsync();

        await campaign.PutAsync("/archive", new { isArchived = true });

        Assert.DoesNotContain(campaign.Slug, await ListAsync(campaign, ""), StringComparison.Ordinal);
        Assert.Contains(campaign.Slug, await ListAsync(campaign, "?archived=true"), StringComparison.Ordinal);
        await TallyCampaign.AssertErrorAsync(
            await SaveTicketAsync(campaign),
            HttpStatusCode.Conflict,
            "campaign_archived"
        );
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(ticket) } });
        Assert.Single((await campaign.GetAsync("/events"))["items"]!.AsArray());

        await campaign.PutAsync("/archive", new { isArchived = false });
        await campaign.NewCertificateAsync();
    }

    [Fact]
    public async Task Copy_AcrossAClockChange_KeepsLocalTimesAndCanBeRepeated()
    {
        using var campaign = await api.NewCampaignAsync();
        var grains = api.Services.GetRequiredService<IGrainFactory>();
        var opens = new DateTimeOffset(2027, 3, 6, 9, 0, 0, TimeSpan.FromHours(1));
        var details = new EventDetails("Europe/Paris", new DateOnly(2027, 3, 6), new DateOnly(2027, 3, 7));
        var type = new TicketType("saturday", Windows: [new TimeWindow(opens, opens.AddHours(8))]);
        await grains.GetEntryRulesGrain(campaign.Slug).ChangeAsync(new(Types: [type], Event: details));
        var reader = await campaign.NewReaderAsync();
        await campaign.NewCertificateAsync();
        using var copy = new TallyCampaign(api, $"{campaign.Slug}-next");
        var request = new
        {
            name = copy.Slug,
            startDate = "2028-04-01",
            withReaders = true,
        };

        Assert.Equal(HttpStatusCode.Created, await PostAsync(campaign, "copy", request));
        Assert.Equal(HttpStatusCode.Created, await PostAsync(campaign, "copy", request));
        Assert.Equal(HttpStatusCode.Conflict, await PostAsync(campaign, "copy", new { name = copy.Slug }));

        var rules = (await grains.GetEntryRulesGrain(copy.Slug).GetAsync()).GetCurrent();
        Assert.Equal(new DateOnly(2028, 4, 2), rules.Event.EndDate);
        Assert.Equal(new DateTimeOffset(2028, 4, 1, 9, 0, 0, TimeSpan.FromHours(2)), rules.GetWindows().Single().From);
        var readers = await api.Services.GetRequiredService<CampaignStore>().ListReadersAsync(copy.Slug, Cancellation);
        Assert.NotEqual(reader, Assert.Single(readers).Id.ToString());
        Assert.Equal(0, (int?)(await copy.GetAsync("/certificates"))["total"]);
    }

    [Fact]
    public async Task Delete_WhileAnotherCampaignScans_FailsNoScanAndReservesTheSlug()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        var rows = Enumerable.Range(0, 600).Select(_ => new { id = Guid.NewGuid(), data = new { name = "Ada" } });
        Assert.Equal(HttpStatusCode.OK, await PostAsync(campaign, "certificates/batch", rows.ToList()));
        var reader = await other.NewReaderAsync();
        var ticket = await other.NewCertificateAsync();
        Assert.Equal(HttpStatusCode.BadRequest, await DeleteAsync(campaign, $"?confirm={other.Slug}"));
        Assert.Equal(HttpStatusCode.BadRequest, await DeleteAsync(campaign, query: ""));

        Assert.Equal(HttpStatusCode.Accepted, await DeleteAsync(campaign, $"?confirm={campaign.Slug}"));
        await Poll.UntilAsync(ScanAndCheckAsync, Cancellation);

        Assert.DoesNotContain(campaign.Slug, await ListAsync(campaign, ""), StringComparison.Ordinal);
        var ticketStore = api.Services.GetRequiredService<TicketStore>();
        Assert.Empty(await ticketStore.ListAsync(campaign.Slug, since: null, Cancellation));
        using var recreated = await campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}".ToUri(),
            new { name = "Again" },
            Cancellation
        );
        Assert.Equal("campaign_deleted", (string?)(await recreated.ReadJsonAsync())["code"]);

        async Task<bool> ScanAndCheckAsync()
        {
            var synced = await other.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(ticket) } });
            Assert.DoesNotContain("unconfirmed", synced.ToJsonString(), StringComparison.Ordinal);
            return (string?)(await campaign.GetAsync("/lifecycle"))["stage"] == "deleted";
        }
    }

    [Fact]
    public async Task Anonymise_Campaign_MakesTheKeysOfTicketLinksUnknown()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada");

        Assert.Equal(HttpStatusCode.Accepted, await PostAsync(campaign, "anonymise", new { confirm = campaign.Slug }));
        await Poll.UntilAsync(
            async () => (string?)(await campaign.GetAsync("/lifecycle"))["stage"] == "anonymised",
            Cancellation
        );

        using var page = await campaign.AnonymousClient.GetAsync(ticket.Page, Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, page.StatusCode);
    }

    [Theory]
    [InlineData("PATCH", "/readers/{0}")]
    [InlineData("POST", "/readers/{0}/end")]
    [InlineData("POST", "/readers/{0}/reopen")]
    [InlineData("POST", "/readers/{0}/replace")]
    [InlineData("PUT", "")]
    public async Task Change_WhileTheCampaignIsBeingClosed_IsReportedAsRefused(string method, string route)
    {
        using var campaign = await api.NewCampaignAsync();
        var path = string.Format(CultureInfo.InvariantCulture, route, await campaign.NewReaderAsync());
        using var request = new HttpRequestMessage(new HttpMethod(method), $"/api/campaigns/{campaign.Slug}{path}");
        request.Content = JsonContent.Create<object>(
            route.Length > 0 ? new { name = "North" } : new { name = "Fair", place = "Hall" }
        );

        // This is what a request meets if the campaign closes just after the API has checked its stage.
        await api.Services.GetRequiredService<IGrainFactory>().GetEntryRulesGrain(campaign.Slug).CloseAsync();
        using var response = await campaign.StaffClient.SendAsync(request, Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.Conflict, "campaign_closed");
    }

    private static async Task<HttpStatusCode> DeleteAsync(TallyCampaign campaign, string query)
    {
        var path = $"/api/campaigns/{campaign.Slug}{query}".ToUri();
        using var response = await campaign.StaffClient.DeleteAsync(path, Cancellation);
        return response.StatusCode;
    }

    private static Task<string> ListAsync(TallyCampaign campaign, string query) =>
        campaign.StaffClient.GetStringAsync($"/api/campaigns{query}".ToUri(), Cancellation);

    private static Task<HttpResponseMessage> SaveTicketAsync(TallyCampaign campaign) =>
        campaign.StaffClient.PostAsJsonAsync(
            $"/qrcode/{campaign.Slug}/save-certificate/".ToUri(),
            new { data = new { name = "Ada" } },
            Cancellation
        );

    private static async Task<HttpStatusCode> PostAsync(TallyCampaign campaign, string route, object body)
    {
        var path = $"/api/campaigns/{campaign.Slug}/{route}".ToUri();
        using var response = await campaign.StaffClient.PostAsJsonAsync(path, body, Cancellation);
        return response.StatusCode;
    }
}
