using System.Threading.Channels;

namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests that the loops behind scans continue after an exception.</summary>
public sealed class BackgroundLoopTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Gossip_AfterAPushFailed_SendsLaterEvents()
    {
        await using var world = await TallyWorld.StartAsync(options => options.UseSystemClock = true);
        await world.ScanAsync(
            await world.CreateReaderAsync(),
            new(Guid.NewGuid(), Guid.NewGuid(), DateTimeOffset.UnixEpoch)
        );
        var scan = Assert.Single(await world.ReadScanLogAsync());
        var gossip = world.Cluster.Services.GetRequiredService<GossipService>().GetOrCreate("other");
        var observer = new FailingObserver();
        gossip.Watch(observer, DateTimeOffset.MaxValue);

        for (var attempt = 0; attempt < 2; attempt++)
        {
            var next = scan with { EventId = Guid.NewGuid() };
            gossip.Publish([next]);

            var push = await observer
                .Pushes.Reader.ReadAsync(Cancellation)
                .AsTask()
                .WaitAsync(Poll.Timeout, Cancellation);
            Assert.Equal(next, Assert.Single(Assert.IsType<EventsPush>(push).Events));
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

    private sealed class FailingObserver : IPushObserver
    {
        public Channel<Push> Pushes { get; } = Channel.CreateUnbounded<Push>();

        public Task OnPushAsync(Push push)
        {
            Pushes.Writer.TryWrite(push);
            throw new InvalidOperationException("The push cannot be sent.");
        }
    }
}
