namespace Actors.Tallying.Tests.Api;

public sealed class EventOverviewTests
{
    /// <summary>It is already 17 March in Tokyo.</summary>
    private static readonly DateTimeOffset s_now = new(2027, 3, 16, 20, 5, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(17, null, CampaignPhase.Running)]
    [InlineData(16, null, CampaignPhase.Finished)]
    [InlineData(16, 1, CampaignPhase.Running)]
    [InlineData(18, null, CampaignPhase.Upcoming)]
    [InlineData(18, 1, CampaignPhase.Upcoming)]
    [InlineData(18, 5, CampaignPhase.Upcoming)]
    [InlineData(null, null, CampaignPhase.Upcoming)]
    [InlineData(null, 1, CampaignPhase.Running)]
    [InlineData(null, 5, CampaignPhase.Finished)]
    public void GetPhase_FollowsTheLocalDateAndTheLastScan(int? day, int? hoursSinceScan, CampaignPhase expected)
    {
        var details = new EventDetails("Asia/Tokyo", day is { } known ? new DateOnly(2027, 3, known) : null);
        DateTimeOffset? lastScan = hoursSinceScan is { } hours ? s_now.AddHours(-hours) : null;
        var schedule = new CampaignSchedule("expo", "Expo", s_now, CampaignStage.Open, false, details, lastScan);

        Assert.Equal(expected, schedule.GetPhase(s_now));
        Assert.Equal(CampaignPhase.Archived, (schedule with { IsArchived = true }).GetPhase(s_now));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(20)]
    public void GetPhase_OfAnEventWithAStartTime_IsRunningOnceTheDeskStopsWarning(int startHour)
    {
        var details = new EventDetails("Asia/Tokyo", new DateOnly(2027, 3, 17), StartTime: new TimeOnly(startHour, 0));
        var schedule = new CampaignSchedule("expo", "Expo", s_now, CampaignStage.Open, false, details, null);
        var warnsUntil = EarlyEntry
            .GetCutoff(EntryRules.CreateDefault(details.TimeZone) with { Event = details })!
            .Value;

        Assert.Equal(CampaignPhase.Upcoming, schedule.GetPhase(warnsUntil.AddSeconds(-1)));
        Assert.Equal(CampaignPhase.Running, schedule.GetPhase(warnsUntil));
    }

    [Theory]
    [InlineData(0, "16 March 2027")]
    [InlineData(1, "16–17 March 2027")]
    [InlineData(17, "16 March – 2 April 2027")]
    [InlineData(366, "16 March 2027 – 16 March 2028")]
    public void FormatRange_NamesASharedMonthOrYearOnce(int extraDays, string expected)
    {
        var first = new DateOnly(2027, 3, 16);
        var details = new EventDetails("UTC", first, first.AddDays(extraDays));

        Assert.Equal(expected, EventDateTexts.FormatRange(Language.English, details));
    }

    [Theory]
    [InlineData("offline", 0, 3, true)]
    [InlineData("offline", 0, 1, false)]
    [InlineData("online", 5, 0, true)]
    [InlineData("ended", 5, 3, true)]
    [InlineData("online", 0, 0, false)]
    public void MayHoldScans_TwoHoursAfterTheEvent_FollowsTheLastSync(
        string status,
        int unsent,
        int hoursAgo,
        bool expected
    )
    {
        var scanner = JsonSerializer.Deserialize<ReaderLine>("{}")! with
        {
            Status = status,
            Unsent = unsent,
            LastSeen = s_now.AddHours(-hoursAgo),
        };

        Assert.Equal(expected, scanner.MayHoldScans(new(s_now.AddDays(-1), s_now.AddHours(-2)), s_now));
    }

    [Fact]
    public void QuarterBars_WithARecentCount_FillTheGapsUpToThePresent()
    {
        var start = s_now.AddMinutes(-50);

        var bars = QuarterBars.Create([(start.AddDays(-2), 9), (start, 4), (start.AddMinutes(30), 2)], s_now);

        Assert.Equal([4L, 0L, 2L, 0L], bars.Select(bar => bar.Count));
        Assert.Single(QuarterBars.Create([(start, 4)], s_now.AddDays(1)));
    }

    [Fact]
    public void FindOfflineScanners_IgnoresShortPausesAndScannersNoLongerInUse()
    {
        ReaderLine[] scanners =
        [
            CreateScanner("Paused", "offline", minutesAgo: 1),
            CreateScanner("Quiet", "offline", minutesAgo: 12),
            CreateScanner("Closed", "ended", minutesAgo: 12),
            CreateScanner("Yesterday", "offline", minutesAgo: 900),
        ];

        Assert.Equal("Quiet", Assert.Single(EventOverviewService.FindOfflineScanners(scanners, s_now)).Name);
    }

    private static ReaderLine CreateScanner(string name, string status, int minutesAgo) =>
        new(
            Guid.NewGuid(),
            name,
            Gate: null,
            "entry",
            status,
            s_now.AddMinutes(-minutesAgo),
            Unsent: null,
            Scans: 0,
            Entries: 0,
            LastScan: null,
            Zone.MainId,
            Zones: [Zone.MainId],
            Supervisor: false,
            WalkIns: false,
            Tally: true,
            ValidityStart: null,
            ValidityEnd: null,
            FollowsCampaign: true,
            ReadableMetadata: [],
            OfflineRoster: false
        );
}
