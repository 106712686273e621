namespace Actors.Tallying.Tests.Stores;

/// <summary>Tests the stores that read and write sessions.</summary>
public abstract class EventSessionConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "museum";

    private EventSessionStore Store => Storage.GetService<EventSessionStore>();

    private SessionWriter Writer => Storage.GetService<SessionWriter>();

    private ScheduleStore Schedule => Storage.GetService<ScheduleStore>();

    [Fact]
    public async Task Add_TimesInUse_ReplacesOnlyACalledOffSession()
    {
        var kept = CreateSlot(0);
        var again = CreateSlot(30);
        await Store.AddAsync(Campaign, [kept, CreateSlot(30) with { IsCalledOff = true }], Cancellation);

        await Store.AddAsync(Campaign, [CreateSlot(0), again], Cancellation);

        var found = await Store.ListByTimesAsync(Campaign, [new(At(0), At(30)), new(At(30), At(60))], Cancellation);
        Assert.Equal([kept, again], found.ToList());
        Assert.Equal(3, await Store.CountAsync(Campaign, Cancellation));
    }

    [Fact]
    public async Task Series_AddedExtendedAndDeleted_KeepsItsFurthestEndWhileItHasSessions()
    {
        var store = Storage.GetService<SessionSeriesStore>();
        var start = new DateTime(2027, 3, 28, 2, 30, 0);
        var rule = new RepeatRule(start, start.AddHours(1), "Europe/Paris", "FREQ=DAILY;COUNT=1").AddDays(1);
        var series = SessionRules.CreateSeries(rule.LeaveOut([new(2027, 4, 2)]), start, places: null);
        var single = CreateSlot(0);
        var member = SessionRules.CreateSession(new(new(At(30), At(60)), Places: null), series);
        await Store.AddAsync(Campaign, [single], Cancellation);
        Assert.Equal(single, Assert.Single(await Store.ListWithoutSeriesAsync(Campaign, 9, Cancellation)));

        await Store.AddSeriesAsync(
            Campaign,
            series with
            {
                LastOriginal = start.AddDays(1),
                Places = 5,
            },
            [member],
            [single.Id],
            Cancellation
        );
        await Store.AddSeriesAsync(Campaign, series, [], [], Cancellation);
        await Writer.ChangeAsync(member with { Places = 3 }, Cancellation);

        var stored = Assert.Single(await store.ListAsync(Campaign, Cancellation));
        Assert.Equal((start.AddDays(1), 5), (stored.LastOriginal, stored.Places));
        Assert.Equal(rule, stored.Rule with { Except = [] });
        Assert.Equal(new(2027, 4, 1), Assert.Single(stored.Rule.Except));
        Assert.Empty(await Store.ListWithoutSeriesAsync(Campaign, 9, Cancellation));
        Assert.Equal(
            member with
            {
                Places = 3,
                IsEdited = true,
            },
            Assert.Single(await Store.ListEditedAsync(Campaign, series.Id, Cancellation))
        );

        await Schedule.DeleteUnusedAsync(Campaign, new(At(0), At(60)), id: null, Cancellation);
        await Store.AddSeriesAsync(Campaign, series, [member], [], Cancellation);
        Assert.Equal(start, Assert.Single(await store.ListAsync(Campaign, Cancellation)).LastOriginal);
    }

    [Fact]
    public async Task Queries_DuringADay_SelectByTimeWithinTheCampaign()
    {
        EventSession[] all =
        [
            CreateSlot(0),
            CreateSlot(30),
            CreateSlot(60) with
            {
                IsCalledOff = true,
            },
            CreateSlot(90),
        ];
        await Store.AddAsync(Campaign, all, Cancellation);
        var window = new TimeWindow(At(40), At(90));

        Assert.Equal(all[1..3], (await Store.ListAsync(Campaign, window, 9, Cancellation)).ToArray());
        Assert.Equal(all[1..3], (await Store.PageAsync(Campaign, window, new(), Cancellation)).Items);
        Assert.Equal([all[1], all[3]], (await Store.ListNextAsync(Campaign, At(30), 9, Cancellation)).ToList());
        Assert.Equal(all[0], await Store.FindCurrentAsync(Campaign, At(29), Cancellation));
        Assert.Null(await Store.FindCurrentAsync(Campaign, At(74), Cancellation));
        Assert.Equal(all[3], await Store.FindCurrentAsync(Campaign, At(75), Cancellation));
        Assert.Equal(new TimeWindow(At(0), At(120)), await Store.FindSpanAsync(Campaign, Cancellation));
        Assert.Equal(all[2], await Store.FindAsync(Campaign, all[2].Id, Cancellation));
        Assert.Empty(await Storage.GetService<TicketCountStore>().CountBySessionAsync(all, Cancellation));
        Assert.Null(await Store.FindAsync("other", all[2].Id, Cancellation));
        Assert.Null(await Store.FindSpanAsync("other", Cancellation));
    }

    [Fact]
    public async Task HeldSpan_FirstAndLastSessionCalledOff_LeavesThemOut()
    {
        var first = CreateSlot(0) with { IsCalledOff = true };
        var last = CreateSlot(60) with { IsCalledOff = true };
        await Store.AddAsync(Campaign, [first, CreateSlot(30), last], Cancellation);

        Assert.Equal(new TimeWindow(At(30), At(60)), await Store.FindHeldSpanAsync(Campaign, Cancellation));
    }

    [Fact]
    public async Task FollowUp_OvertakenByACallOff_IsNotEndedByTheEarlierPass()
    {
        var session = CreateSlot(0);
        await Store.AddAsync(Campaign, [session], Cancellation);
        await Writer.ChangeAsync(session with { Places = null }, Cancellation);
        Assert.Null(await Schedule.FindFollowUpAsync(Campaign, Cancellation));
        var moved = session with { End = At(45), Revision = 1, IsEdited = true };
        await Writer.ChangeAsync(moved, Cancellation);
        await Writer.EndPassAsync(moved, At(1), Cancellation);
        Assert.Equal(new TimeWindow(At(0), At(30)), await Store.FindFormerTimesAsync(session.Id, Cancellation));
        Assert.True((await Schedule.FindFollowUpAsync(Campaign, Cancellation))!.IsNoticeDue);
        await Writer.SetNoticeDueAsync(moved, isDue: false, Cancellation);
        Assert.Equal(new(moved, Text: null, At(1)), await Schedule.FindFollowUpAsync(Campaign, Cancellation));

        await Writer.CallOffAsync([session.Id], "Snow", Cancellation);
        await Writer.EndPassAsync(moved, repeatAt: null, Cancellation);

        var calledOff = moved with { IsCalledOff = true, Revision = 2 };
        Assert.Equal(new(calledOff, "Snow", RepeatAt: null), await Schedule.FindFollowUpAsync(Campaign, Cancellation));
        await Writer.EndPassAsync(calledOff, repeatAt: null, Cancellation);
        Assert.Null(await Schedule.FindFollowUpAsync(Campaign, Cancellation));
        foreach (var changed in new[] { moved, calledOff, null })
        {
            Assert.Empty(await Schedule.ListOutdatedTicketsAsync(Campaign, changed, At(0), Cancellation));
        }
    }

    [Fact]
    public async Task CallOffAndDelete_ForAPeriod_LeaveEarlierSessions()
    {
        EventSession[] all = [CreateSlot(0), CreateSlot(30), CreateSlot(60)];
        await Store.AddAsync(Campaign, all, Cancellation);
        var later = new TimeWindow(At(30), At(90));

        await Writer.CallOffRemainingAsync(Campaign, At(30), Cancellation);

        Assert.Equal(all[0], Assert.Single(await Store.ListNextAsync(Campaign, At(0), 9, Cancellation)));
        Assert.Equal(2, await Schedule.CountUnusedAsync(Campaign, later, Cancellation));
        Assert.Equal(0, await Schedule.DeleteUnusedAsync("other", later, all[1].Id, Cancellation));
        Assert.Equal(1, await Schedule.DeleteUnusedAsync(Campaign, later, all[1].Id, Cancellation));
        Assert.Equal(1, await Schedule.DeleteUnusedAsync(Campaign, later, id: null, Cancellation));
    }

    private static DateTimeOffset At(int minutes) => DateTimeOffset.UnixEpoch.AddYears(60).AddMinutes(minutes);

    private static EventSession CreateSlot(int minutes) => new(Guid.NewGuid(), At(minutes), At(minutes + 30), 12);
}
