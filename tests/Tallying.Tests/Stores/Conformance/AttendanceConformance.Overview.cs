namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    private CampaignOverviewStore Overviews => Storage.GetService<CampaignOverviewStore>();

    [Fact]
    public async Task LatestScans_UploadedLate_AreOrderedByTheTimeOfTheScan()
    {
        await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Ada")));
        var earlier = Scans.Time.AddMinutes(-30);
        await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Omar")), earlier);

        var scans = await Overviews.ListLatestScansAsync("expo", refusedOnly: false, limit: 8, Cancellation);
        var latest = await Overviews.ListLatestScansAsync("expo", refusedOnly: false, limit: 1, Cancellation);

        Assert.Equal(["Ada", "Omar"], scans.Select(scan => scan.Name));
        Assert.Equal("Ada", Assert.Single(latest).Name);
    }

    [Fact]
    public async Task LatestScans_AreNewestFirst_AndOmitRowsThatAreNotScans()
    {
        var ada = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Ada"));
        await Scans.EnterAsync(ada);
        await Scans.UndoAsync(await Scans.ExitAsync(ada));

        var scans = await Overviews.ListLatestScansAsync("expo", refusedOnly: false, limit: 8, Cancellation);

        Assert.Equal(["Ada Left", "Ada Admitted"], scans.Select(scan => $"{scan.Name} {scan.Answer}"));
        Assert.Equal([true, false], scans.Select(scan => scan.IsUndone));
        Assert.Single(await Overviews.ListLatestScansAsync("expo", refusedOnly: false, limit: 1, Cancellation));
        Assert.Empty(await Overviews.ListLatestScansAsync("expo", refusedOnly: true, limit: 8, Cancellation));
    }

    [Fact]
    public async Task LatestScans_EntryMovedToAReplacement_IsNotUndone()
    {
        var lost = await SaveCertificateAsync(Guid.NewGuid());
        var replacement = Guid.NewGuid();
        await Scans.EnterAsync(lost);
        await Scans.MoveAsync(lost, replacement);

        var scans = await Overviews.ListLatestScansAsync("expo", refusedOnly: false, limit: 8, Cancellation);

        Assert.False(Assert.Single(scans).IsUndone);
    }

    [Fact]
    public async Task LatestScans_TicketOfAnotherCampaign_HasNoName()
    {
        var ada = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Ada"));
        await new SampleScans(Storage) { Campaign = "gala" }.EnterAsync(ada);

        var scans = await Overviews.ListLatestScansAsync("gala", refusedOnly: false, limit: 8, Cancellation);

        Assert.Null(Assert.Single(scans).Name);
    }

    [Fact]
    public async Task Totals_CountEachAttendeeOnce()
    {
        var attendees = await SaveCertificatesAsync(3);
        await Scans.EnterAsync(attendees[0]);
        await Scans.EnterAsync(attendees[0]);
        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));

        var totals = await Overviews.GetTotalsAsync("expo", Cancellation);

        Assert.Equal(new CampaignTotals(Attendees: 3, CheckedIn: 1, OpenConflicts: 1, FailedEmails: 0), totals);
    }

    [Fact]
    public async Task Schedules_HaveTheNewestDetailsAndTheLastScan()
    {
        Assert.False(await Overviews.AnyCampaignExistsAsync(except: null, Cancellation));
        await Storage
            .GetService<Tables>()
            .WriteAsync(
                "INSERT INTO tally_campaign_list (slug, version, name, created_at) VALUES ('expo', 1, 'Expo', 0)",
                parameters: null,
                Cancellation
            );
        Assert.True(await Overviews.AnyCampaignExistsAsync(except: null, Cancellation));
        Assert.Null(Assert.Single(await Overviews.ListSchedulesAsync("UTC", Cancellation)).LastScanAt);

        var details = new EventDetails("Europe/Paris", new DateOnly(2027, 3, 16), Venue: "Halle");
        await Storage
            .GetService<CampaignStore>()
            .PutDetailsAsync("expo", Scans.Rules with { Event = details }, revision: 2, Cancellation);
        await Storage
            .GetService<CampaignStore>()
            .PutDetailsAsync(
                "expo",
                Scans.Rules with
                {
                    Event = details with { Venue = "Old" },
                },
                revision: 1,
                Cancellation
            );
        await Scans.EnterAsync((await SaveCertificatesAsync(1))[0]);
        var schedule = Assert.Single(await Overviews.ListSchedulesAsync("UTC", Cancellation));
        Assert.Equal(details, schedule.Details);
        Assert.NotNull(schedule.LastScanAt);

        await Storage.GetService<CampaignStore>().DeleteDetailsAsync("expo", Cancellation);
        schedule = Assert.Single(await Overviews.ListSchedulesAsync("UTC", Cancellation));
        Assert.Equal(new EventDetails("UTC"), schedule.Details);
    }
}
