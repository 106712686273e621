namespace Actors.Notifications.Tests.Stores;

public abstract partial class MessageScheduleConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Series = "bins";
    private const string Topic = "north";

    private readonly FakeTimeProvider _clock = new(Sample.Noon);
    private readonly TimeZoneInfo _paris = TimeZones.Find("Europe/Paris");

    private MessageSchedule Schedule => new(Storage.GetService<Tables>(), _clock);

    private PushHistory History => new(Storage.GetService<Tables>(), _clock);

    private MessageStore Messages => Storage.GetService<MessageStore>();

    private TopicStore Topics => Storage.GetService<TopicStore>();

    [Fact]
    public async Task AddDates_RepeatedOrOverlapping_AddsEachDateOnce_AndTheHistoryWaitsForIt()
    {
        await AddAsync(weeks: 2);
        await AddAsync(weeks: 2);
        var dates = await AddAsync(weeks: 3, key: "colleague");

        Assert.Equal([At(0, 18), At(7, 18), At(14, 18)], dates.Select(date => date.Due));
        Assert.Empty((await History.ListMessagesAsync(new(), Cancellation)).Items);
        _clock.SetUtcNow(dates[0].Due);
        Assert.Single((await History.ListMessagesAsync(new(), Cancellation)).Items);
        Assert.Equal(2, (await History.ListUpcomingAsync(Series, new(), Cancellation)).Total);
        Assert.Equal(3, (await History.ListSeriesAsync(Series, new(), Cancellation)).Total);
    }

    [Fact]
    public async Task Edit_OfFollowingDates_MovesThemOnceInLocalTime_AndKeepsTheirExceptions()
    {
        var dates = await AddAsync(weeks: 4);
        await EditAsync(dates[2], version => version with { Text = version.Text with { Summary = "Easter" } });
        await Schedule.TrySetSkippedAsync(dates[3].Reference, isSkipped: true, Cancellation);

        Assert.Equal(MessageEditOutcome.Saved, await EditAsync(dates[1], Move, includesFollowing: true));
        Assert.Equal(MessageEditOutcome.NotScheduled, await EditAsync(dates[1], Move, includesFollowing: true));

        dates = await ListAsync();
        Assert.Equal([At(0, 18), At(9, 19), At(16, 19), At(23, 19)], dates.Select(date => date.Due));
        Assert.Equal([At(1, 0), At(10, 0), At(17, 0), At(24, 0)], dates.Select(date => date.ValidTo));
        Assert.Equal(["Bin", "Bin!", "Easter!", "Bin!"], dates.Select(date => date.Summary + date.Body));
        Assert.Equal([false, false, false, true], dates.Select(date => date.Skipped));

        MessageVersion Move(MessageVersion version) => new(version.Text with { Body = "!" }, At(9, 19), At(10, 0));
    }

    [Fact]
    public async Task MoveToZone_WithoutSummerTime_KeepsTheLocalTimesOfAllDates()
    {
        var reunion = TimeZones.Find("Indian/Reunion");
        var before = await AddAsync(weeks: 4);

        Assert.True(await Schedule.MoveToZoneAsync(reunion, Cancellation));
        Assert.False(await Schedule.MoveToZoneAsync(reunion, Cancellation));

        Assert.Equal(ToLocal(before, _paris), ToLocal(await ListAsync(), reunion));

        static IEnumerable<DateTime> ToLocal(IEnumerable<ListedMessage> dates, TimeZoneInfo zone) =>
            dates.SelectMany(date => new[] { zone.ToLocalTime(date.Due), zone.ToLocalTime(date.ValidTo!.Value) });
    }

    [Theory]
    [InlineData(-30)]
    [InlineData(1)]
    public async Task Edit_IntoThePastOrBeyondTheExpiry_ChangesNothing(int day)
    {
        var dates = await AddAsync(weeks: 1);

        var outcome = await EditAsync(dates[0], version => version with { Due = At(day, 18) });

        Assert.Equal(MessageEditOutcome.InvalidTimes, outcome);
        Assert.Equal(dates, await ListAsync());
    }

    [Fact]
    public async Task Change_RacingWithASiloWhoseClockIsAhead_EitherTakesEffectOrIsRefused()
    {
        var dates = await AddAsync(weeks: 3);
        var ids = await Messages.ListUnfinishedAsync(dates[2].Due, 3, Cancellation);

        Assert.NotNull(await Messages.TryStartAsync(ids[0], dates[0].Due, Cancellation));
        Assert.Equal(MessageEditOutcome.NotScheduled, await EditAsync(dates[0], Postpone, includesFollowing: true));
        Assert.False(await Schedule.TrySetSkippedAsync(dates[0].Reference, isSkipped: true, Cancellation));

        Assert.Equal(MessageEditOutcome.Saved, await EditAsync(dates[1], Postpone));
        Assert.Null(await Messages.TryStartAsync(ids[1], dates[1].Due, Cancellation));

        await Schedule.TrySetSkippedAsync(dates[2].Reference, isSkipped: true, Cancellation);
        Assert.Null(await Messages.TryStartAsync(ids[2], dates[2].Due, Cancellation));
        await Schedule.TrySetSkippedAsync(dates[2].Reference, isSkipped: false, Cancellation);
        Assert.NotNull(await Messages.TryStartAsync(ids[2], dates[2].Due, Cancellation));

        static MessageVersion Postpone(MessageVersion version) => version with { Due = version.Due.AddHours(1) };
    }

    [Fact]
    public async Task Series_NearItsLastDate_RunsOutUntilItIsExtendedOrEnded()
    {
        var dates = await AddAsync(weeks: 4);
        Assert.Empty(await ListRunningOutAsync());
        _clock.SetUtcNow(dates[2].Due);
        Assert.True(Assert.Single(await ListRunningOutAsync()).RunsOut);
        var check = new Actors.Api.Notifications.SeriesStatusCheck(History, new());
        var stored = await check.ReadStoredAsync(Actors.Api.Operations.StoredStatus.Empty, Cancellation);
        var finding = Assert.Single(check.Evaluate(new(default, [], GrainsAnswer: true, WriteProblem: null, stored)));
        Assert.Contains("has its last date on", finding.Message.En, StringComparison.Ordinal);

        dates = await AddAsync(weeks: 10, key: "extension");
        Assert.Empty(await ListRunningOutAsync());
        _clock.SetUtcNow(dates[^3].Due);
        Assert.Single(await ListRunningOutAsync());

        await Schedule.EndSeriesAsync(Series, DateTimeOffset.MaxValue, Cancellation);
        Assert.Empty(await ListRunningOutAsync());
        Assert.Equal(1, await Schedule.CountDatesAsync(Series, dates[^1].Due, Cancellation));
        await Schedule.EndSeriesAsync(Series, dates[^1].Due, Cancellation);
        Assert.Equal(dates[^2].Due, Assert.Single(await ListAsync()).Due);

        async Task<IReadOnlyList<ListedMessage>> ListRunningOutAsync() =>
            (await History.ListRunningOutAsync(new(), Cancellation)).Items;
    }

    [Fact]
    public async Task Topic_RenamedAndRemoved_TakesItsScheduledMessagesWithIt()
    {
        await Topics.TryAddAsync(new(Topic, "Nrth"), Cancellation);
        await AddAsync(weeks: 3, audience: Topic);
        await Messages.AddAsync(CreateSingle("Glass", At(1, 9)) with { Audience = Topic }, [], Cancellation);
        await Messages.AddAsync(CreateSingle("Concert", At(30, 9)) with { Group = "choir" }, [], Cancellation);

        await Topics.TryRenameAsync(new(Topic, "North"), Cancellation);
        Assert.Equal(4, (await ListAsync()).Count(date => date.TopicName is "North"));
        Assert.Equal(
            [new ScheduledTitle("Bin", At(0, 18), 3, 4), new ScheduledTitle("Glass", At(1, 9), 1, 4)],
            await Schedule.ListTitlesAsync(Topic, group: null, Cancellation)
        );

        await Topics.DeleteAsync(Topic, Cancellation);
        Assert.Equal("Concert", Assert.Single(await AddAsync(weeks: 5, key: "late", audience: Topic)).Summary);
        Assert.True(await Messages.IsStoppedAsync("Glass", Cancellation));

        Assert.Single(await Schedule.ListTitlesAsync(topicId: null, "choir", Cancellation));
        await Schedule.EndForGroupAsync("choir", Cancellation);
        Assert.Empty(await ListAsync());
    }

    [Fact]
    public async Task News_AfterManyExpiredReminders_StillShowsAnOlderMessage()
    {
        await Messages.AddAsync(
            CreateSingle("Flood", At(0, 9)) with
            {
                Audience = SendMessage.Everyone,
            },
            [],
            Cancellation
        );
        var daily = Enumerable.Range(0, 25).Select(day => new TimeWindow(At(day, 18), At(day + 1, 0)));
        await Schedule.AddDatesAsync(
            Series,
            "key",
            CreateCommand(SendMessage.Everyone),
            SamplePlan.For([.. daily], _paris),
            Cancellation
        );

        var news = await Storage.GetService<PublicDeviceStore>().ListNewsAsync("device", At(23, 19), Cancellation);

        Assert.Equal(["Bin", "Flood"], news.Select(message => message.Summary));
    }

    private static StoredMessage CreateSingle(string title, DateTimeOffset due) =>
        Sample.CreateMessage(title) with
        {
            Content = Encode(title),
            Due = due,
        };

    private static SendMessage CreateCommand(string audience) =>
        new([1], NotificationContentCodec.Decode(Encode("Bin")), User: null, [], Group: null, audience);

    private static byte[] Encode(string summary) =>
        Encoding.UTF8.GetBytes($$"""{"origin":"town","summary":"{{summary}}","body":""}""");

    /// <summary>Returns a local time. The clocks go forward on day 15.</summary>
    private DateTimeOffset At(int day, int hour) =>
        _paris.ToInstant(new DateOnly(2026, 3, 14).AddDays(day).ToDateTime(new TimeOnly(hour, 0)));

    private async Task<IReadOnlyList<ListedMessage>> AddAsync(
        int weeks,
        string key = "key",
        string audience = SendMessage.Everyone
    )
    {
        var dates = Enumerable.Range(0, weeks).Select(week => new TimeWindow(At(7 * week, 18), At((7 * week) + 1, 0)));
        await Schedule.AddDatesAsync(
            Series,
            key,
            CreateCommand(audience),
            SamplePlan.For([.. dates], _paris),
            Cancellation
        );
        return await ListAsync();
    }

    private async Task<IReadOnlyList<ListedMessage>> ListAsync() =>
        (await History.ListUpcomingAsync(series: null, new(), Cancellation)).Items;

    private Task<MessageEditOutcome> EditAsync(
        ListedMessage message,
        Func<MessageVersion, MessageVersion> change,
        bool includesFollowing = false
    )
    {
        var before = MessageVersion.From(message);
        return Schedule.EditAsync(
            message.Reference,
            new(before, change(before), _paris),
            includesFollowing,
            Cancellation
        );
    }
}
