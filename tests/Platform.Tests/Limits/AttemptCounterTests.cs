namespace Actors.Platform.Tests.Limits;

public sealed class AttemptCounterTests(SharedApiFactory api)
{
    [Fact]
    public async Task Attempts_AreCountedPerClient_AndExpireAfterTwoWindows()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var counter = cluster.Grains.GetAttemptCounterGrain("codes", "192.0.2.1");
        await counter.AddAsync("192.0.2.1");
        await counter.AddAsync("192.0.2.1");
        await counter.AddAsync("192.0.2.2");

        Assert.Equal(2, (await counter.CountAsync("192.0.2.1")).Now);
        Assert.Equal(1, (await counter.CountAsync("192.0.2.2")).Now);
        Assert.Equal(0, (await counter.CountAsync("192.0.2.3")).Now);

        cluster.Clock.Advance(AttemptTable.WindowLength);
        var tally = await counter.CountAsync("192.0.2.1");
        Assert.Equal((2, 0), (tally.Before, tally.Now));
        cluster.Clock.Advance(AttemptTable.WindowLength);
        Assert.Equal(0, (await counter.CountAsync("192.0.2.1")).Before);
    }

    [Fact]
    public void Table_FloodedWithNewCallers_KeepsTheHighestCountsAndCountsAnotherCaller()
    {
        var table = new AttemptTable(new FakeTimeProvider(), capacity: 100);
        table.Add("guesser");
        table.Add("guesser");
        for (var i = 0; i < 1_000; i++)
        {
            table.Add($"flood {i}");
        }

        for (var i = 0; i < 5; i++)
        {
            table.Add("latecomer");
            table.Add($"more {i}");
        }

        Assert.Equal(2, table.GetCount("guesser").Now);
        Assert.InRange(table.GetCount("latecomer").Now, 4, 5);
    }

    [Fact]
    public void Clients_AreSpreadOverSixteenGrains_SeparateFromTheGlobalCounter()
    {
        var factory = api.Services.GetRequiredService<IGrainFactory>();
        var grains = Enumerable
            .Range(0, 1_000)
            .Select(i => factory.GetAttemptCounterGrain("codes", $"198.51.100.{i}").GetPrimaryKeyString())
            .ToHashSet(StringComparer.Ordinal);

        Assert.Equal(16, grains.Count);
        Assert.DoesNotContain(factory.GetAttemptCounterGrain("codes", caller: null).GetPrimaryKeyString(), grains);
    }
}
