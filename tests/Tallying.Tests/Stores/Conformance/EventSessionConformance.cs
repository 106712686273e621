namespace Actors.Tallying.Tests.Stores;

/// <summary>Tests <see cref="EventSessionStore"/>.</summary>
public abstract class EventSessionConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "museum";

    private EventSessionStore Store => Storage.GetService<EventSessionStore>();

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
        Assert.Empty(await Store.CountTicketsAsync(all, Cancellation));
        Assert.Null(await Store.FindAsync("other", all[2].Id, Cancellation));
        Assert.Null(await Store.FindSpanAsync("other", Cancellation));
    }

    private static DateTimeOffset At(int minutes) => DateTimeOffset.UnixEpoch.AddYears(60).AddMinutes(minutes);

    private static EventSession CreateSlot(int minutes) => new(Guid.NewGuid(), At(minutes), At(minutes + 30), 12);
}
