namespace Actors.Tallying.Tests.Api;

/// <summary>Tests who can download a certificate of attendance.</summary>
public sealed class AttestationTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Download_NeedsThePermissionTheEndAndALiveEntry()
    {
        using var campaign = await api.NewCampaignAsync();
        var id = await campaign.NewCertificateAsync(new { data = new { name = $"李 ليلى {new string('W', 90)}" } });
        var ticket = await TestTicket.LoadAsync(campaign, id);
        var scan = await CheckInAsync(campaign, id);

        await ConfigureAsync(campaign, "2036-03-16", isAllowed: true);
        Assert.False(await IsOfferedAsync(campaign, ticket));
        await ConfigureAsync(campaign, "2020-03-16", isAllowed: false);
        Assert.False(await IsOfferedAsync(campaign, ticket));
        await ConfigureAsync(campaign, "2020-03-16", isAllowed: true);
        Assert.True(await IsOfferedAsync(campaign, ticket));

        using var undo = await PostAsync(campaign, $"{id}/scans/{scan}/undo");
        Assert.False(await IsOfferedAsync(campaign, ticket));
    }

    [Fact]
    public async Task Download_AfterReplacingTransferringAndArchiving_StaysWithThePersonWhoCame()
    {
        using var campaign = await api.NewCampaignAsync();
        var lostId = await campaign.NewCertificateAsync();
        var lost = await TestTicket.LoadAsync(campaign, lostId);
        await CheckInAsync(campaign, lostId);
        await ConfigureAsync(campaign, "2020-03-16", isAllowed: true);

        using var replaced = await PostAsync(campaign, $"{lostId}/replace");
        var ownId = (string)(await replaced.ReadJsonAsync())["id"]!;
        var own = await TestTicket.LoadAsync(campaign, ownId);
        Assert.True(await IsOfferedAsync(campaign, own));

        using var transferred = await PostAsync(campaign, $"{ownId}/transfer", new { data = new { name = "Bo" } });
        var other = await TestTicket.LoadAsync(campaign, (string)(await transferred.ReadJsonAsync())["id"]!);
        await campaign.PutAsync("/archive", new { isArchived = true });
        Assert.True(await IsOfferedAsync(campaign, own));
        Assert.False(await IsOfferedAsync(campaign, lost));
        Assert.False(await IsOfferedAsync(campaign, other));
    }

    [Fact]
    public async Task Download_InASeriesThatGoesOn_NeedsOnlyTheSessionsEnd()
    {
        using var campaign = await api.NewCampaignAsync();
        await ConfigureAsync(campaign, "2020-03-16", isAllowed: true);
        var past = new DateTimeOffset(2020, 3, 16, 14, 0, 0, TimeSpan.Zero);
        var future = past.AddYears(100);
        var schedule = api.Services.GetRequiredService<IGrainFactory>().GetEventSessionsGrain(campaign.Slug);
        var added = await schedule.AddAsync([new(past, past.AddHours(1)), new(future, future.AddHours(1))], null);
        var id = await campaign.NewCertificateAsync();
        var ticket = await TestTicket.LoadAsync(campaign, id);
        await CheckInAsync(campaign, id);

        Assert.False(await IsOfferedInAsync(added.Sessions[1]));
        Assert.True(await IsOfferedInAsync(added.Sessions[0]));

        async Task<bool> IsOfferedInAsync(EventSession session)
        {
            await campaign.PutAsync($"/certificates/{id}", new { data = new { name = "Ada" }, sessionId = session.Id });
            return await IsOfferedAsync(campaign, ticket);
        }
    }

    [Fact]
    public async Task Name_OfANamelessTicketThatCame_IsTakenOnce()
    {
        using var campaign = await api.NewCampaignAsync();
        var id = await campaign.NewCertificateAsync(new { data = new { category = "Guest" } });
        var ticket = await TestTicket.LoadAsync(campaign, id);
        await ConfigureAsync(campaign, "2020-03-16", isAllowed: true);
        Assert.Contains("no check-in is on record", await NameAsync("Too Early"), StringComparison.Ordinal);

        await CheckInAsync(campaign, id);
        Assert.Contains("Add your name", await NameAsync(" "), StringComparison.Ordinal);
        Assert.False(await IsOfferedAsync(campaign, ticket));

        Assert.Contains("Noah Petit", await NameAsync("Noah Petit"), StringComparison.Ordinal);
        Assert.Contains("Noah Petit", await NameAsync("Kim Lee"), StringComparison.Ordinal);
        Assert.True(await IsOfferedAsync(campaign, ticket));

        async Task<string> NameAsync(string name)
        {
            using var form = new FormUrlEncodedContent([new("name", name)]);
            using var response = await campaign.AnonymousClient.PostAsync(
                ticket.GetFileUrl("name"),
                form,
                Cancellation
            );
            return await campaign.AnonymousClient.GetStringAsync(new Uri($"{ticket.Page}&language=en"), Cancellation);
        }
    }

    [Fact]
    public async Task Download_InACourseThatRequiresTwoDates_CountsThePersonsTicketsButNoNameTypedOnALink()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/sign-up", new { allowsCertificates = true });
        var start = new DateTimeOffset(2020, 3, 16, 14, 0, 0, TimeSpan.Zero);
        var schedule = api.Services.GetRequiredService<IGrainFactory>().GetEventSessionsGrain(campaign.Slug);
        var starts = Enumerable.Range(0, 4).Select(week => start.AddDays(7 * week));
        var weeks = (
            await schedule.AddAsync([.. starts.Select(time => new TimeWindow(time, time.AddHours(1)))], null)
        ).Sessions;
        var first = await AddAsync("Ada", week: 0, hasAttended: true);
        var missed = await AddAsync("Ada", week: 1, hasAttended: false);
        var sibling = await AddAsync("Kim", week: 1, hasAttended: true);
        var companion = await AddAsync(name: null, week: 2, hasAttended: true);
        using var form = new FormUrlEncodedContent([new("name", "Ada")]);
        using var named = await campaign.AnonymousClient.PostAsync(companion.GetFileUrl("name"), form, Cancellation);
        Assert.True(await IsOfferedAsync(campaign, companion));

        await campaign.PutAsync("/sign-up", new { allowsCertificates = true, certificateMinDates = 2 });
        await campaign.PutAsync("/sign-up", new { allowsCertificates = true });
        var page = await campaign.AnonymousClient.GetStringAsync(new Uri($"{first.Page}&language=en"), Cancellation);
        Assert.Contains("of attendance: 2. Dates attended: 1.", page, StringComparison.Ordinal);

        await AddAsync("Ada", week: 3, hasAttended: true);
        Assert.True(await IsOfferedAsync(campaign, first));
        Assert.True(await IsOfferedAsync(campaign, missed));
        Assert.False(await IsOfferedAsync(campaign, sibling));
        Assert.False(await IsOfferedAsync(campaign, companion));

        async Task<TestTicket> AddAsync(string? name, int week, bool hasAttended)
        {
            object data = name is null ? new { category = "Guest" } : new { name };
            var id = Guid.NewGuid().ToString();
            var metadata = new { email = "family@example.org" };
            await campaign.PutAsync(
                $"/certificates/{id}",
                new
                {
                    data,
                    metadata,
                    sessionId = weeks[week].Id,
                }
            );
            if (hasAttended)
            {
                var day = DateOnly.FromDateTime(weeks[week].Start.UtcDateTime);
                var ticks = api.Services.GetRequiredService<RegisterTickStore>();
                await ticks.AddAsync(campaign.Slug, new(Guid.Parse(id), day, weeks[week].Id), start, Cancellation);
            }

            return await TestTicket.LoadAsync(campaign, id);
        }
    }

    private static async Task<string> CheckInAsync(TallyCampaign campaign, string certificate)
    {
        var scan = Guid.NewGuid().ToString();
        var events = new[] { TallyCampaign.CreateScan(certificate, scan) };
        await campaign.SyncAsync(await campaign.NewReaderAsync(), new { events });
        return scan;
    }

    private static async Task<HttpResponseMessage> PostAsync(TallyCampaign campaign, string path, object? body = null)
    {
        using var content = body is null ? null : JsonContent.Create(body);
        var url = $"/api/campaigns/{campaign.Slug}/certificates/{path}".ToUri();
        return (await campaign.StaffClient.PostAsync(url, content, Cancellation)).EnsureSuccessStatusCode();
    }

    private static async Task<bool> IsOfferedAsync(TallyCampaign campaign, TestTicket ticket)
    {
        using var page = await campaign.AnonymousClient.GetAsync(ticket.Page, Cancellation);
        using var file = await campaign.AnonymousClient.GetAsync(ticket.GetFileUrl("attendance.pdf"), Cancellation);
        var html = await page.Content.ReadAsStringAsync(Cancellation);
        var isPdf = file.Content.Headers.ContentType?.MediaType == "application/pdf";
        Assert.Equal(isPdf, html.Contains("/attendance.pdf", StringComparison.Ordinal));
        return isPdf;
    }

    private async Task ConfigureAsync(TallyCampaign campaign, string date, bool isAllowed)
    {
        await campaign.PutAsync(
            "",
            new
            {
                name = "The fair",
                startDate = date,
                endDate = date,
            }
        );
        var grain = api.Services.GetRequiredService<IGrainFactory>().GetGrain<ISignUpGrain>(campaign.Slug);
        await grain.SaveSettingsAsync(new(AllowsCertificates: isAllowed), site: "");
    }
}
