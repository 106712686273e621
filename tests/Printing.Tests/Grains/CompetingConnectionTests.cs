namespace Actors.Printing.Tests.Grains;

/// <summary>Tests several new connections of a terminal that is already connected.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class CompetingConnectionTests(SharedCluster shared)
{
    [Fact]
    public async Task Connect_WithSeveralCompetitors_DecidesEachAfterOnePing()
    {
        var world = await shared.CreateWorldAsync();
        var silent = new TerminalScreen();
        var observer = world.Cluster.Grains.CreateObjectReference<ITerminalObserver>(silent);
        await ConnectAsync(Guid.NewGuid(), isRepeated: false);
        Guid[] competitors = [Guid.NewGuid(), Guid.NewGuid(), Guid.NewGuid()];
        foreach (var connection in competitors)
        {
            Assert.Equal(ConnectStatus.Asked, await ConnectAsync(connection, isRepeated: false));
        }

        var statuses = new List<ConnectStatus>();
        foreach (var connection in competitors)
        {
            statuses.Add(await ConnectAsync(connection, isRepeated: true));
        }

        Assert.Equal([ConnectStatus.Taken, ConnectStatus.Taken, ConnectStatus.Connected], statuses);
        GC.KeepAlive(silent);

        async Task<ConnectStatus> ConnectAsync(Guid connection, bool isRepeated)
        {
            var command = new ConnectTerminal(connection, isRepeated, TerminalAbilities.None);
            return (await world.Terminal.ConnectAsync(command, observer)).Status;
        }
    }
}
