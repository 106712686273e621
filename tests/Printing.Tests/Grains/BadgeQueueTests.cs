namespace Actors.Printing.Tests.Grains;

/// <summary>Tests how a terminal's queue treats badges differently from documents.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class BadgeQueueTests(SharedCluster shared)
{
    private static readonly TerminalAbilities s_kiosk = new(Acknowledges: true, Reports: true);

    [Theory]
    [InlineData(29, PrintState.Queued)]
    [InlineData(31, PrintState.Cancelled)]
    public async Task Connect_AfterAnOutage_KeepsABadgeForHalfAnHour(int minutes, PrintState expected)
    {
        var world = await shared.CreateWorldAsync();
        var badge = CreateBadge(world);
        await world.Terminal.QueueJobAsync(badge);
        world.Cluster.Clock.Advance(TimeSpan.FromMinutes(minutes));
        var screen = new TerminalScreen();

        await ConnectAsync(world, screen);

        Assert.Equal(expected, (await world.Terminal.GetJobAsync(badge.Id))!.Progress.State);
        GC.KeepAlive(screen);
    }

    [Fact]
    public async Task Queue_ABadge_KeepsTheQrTokenOnTheScreen()
    {
        var world = await shared.CreateWorldAsync();
        var screen = new TerminalScreen();
        var shown = (await ConnectAsync(world, screen)).Token;

        await world.Terminal.QueueJobAsync(CreateBadge(world));

        Assert.Equal(shown, await screen.WaitForQrTokenAsync());
    }

    [Fact]
    public async Task Queue_AsManyBadgesAsFit_LeavesRoomForADocument()
    {
        var world = await shared.CreateWorldAsync();
        var status = QueueStatus.Queued;
        while (status is QueueStatus.Queued)
        {
            status = (await world.Terminal.QueueJobAsync(CreateBadge(world))).Status!.Value;
        }

        Assert.Equal(QueueStatus.Full, status);
        Assert.Equal(QueueStatus.Queued, (await world.Terminal.QueueJobAsync(world.CreatePrintRequest())).Status);
    }

    private static QueuePrintJob CreateBadge(PrintWorld world)
    {
        var now = world.Cluster.Clock.GetUtcNow();
        return new BadgeJob(Guid.NewGuid(), "expo", Guid.NewGuid(), world.TerminalId, "roll", now).ToCommand();
    }

    private static Task<ConnectOutcome> ConnectAsync(PrintWorld world, TerminalScreen screen) =>
        world.Terminal.ConnectAsync(
            new ConnectTerminal(Guid.NewGuid(), false, s_kiosk),
            world.Cluster.Grains.CreateObjectReference<ITerminalObserver>(screen)
        );
}
