namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests that the loops behind scans continue after an exception.</summary>
[Collection(nameof(SharedCluster))]
public sealed class BackgroundLoopTests(SharedCluster shared)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task PageFeed_AfterAPushFailed_SendsItsEventsAndLaterOnes()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, reader);
        await page.WaitForPushAsync<CountersPush>();

        for (var attempt = 0; attempt < 2; attempt++)
        {
            var scan = world.CreateScan(Guid.NewGuid());
            shared.Faults.LogReadsToFail = 2;
            await world.ScanAsync(reader, scan);

            Assert.Equal(scan.EventId, Assert.Single((await page.WaitForPushAsync<EventsPush>()).Events).EventId);
        }
    }

    [Fact]
    public async Task Batcher_AfterAFaultyCallback_ProcessesLaterItems()
    {
        var isFaulty = true;
        using var batcher = new Batcher<int, int>(
            items => Task.FromResult<int[]>([.. items]),
            beforeBatch: () => isFaulty ? throw new InvalidDataException() : Task.CompletedTask
        );
        await Assert.ThrowsAsync<InvalidDataException>(() => batcher.AddAsync(1).WaitAsync(Poll.Timeout, Cancellation));

        isFaulty = false;

        Assert.Equal(2, await batcher.AddAsync(2).WaitAsync(Poll.Timeout, Cancellation));
    }
}
