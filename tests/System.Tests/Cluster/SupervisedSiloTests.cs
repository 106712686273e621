namespace Actors.SystemTests.Cluster;

/// <summary>Tests what the fault runs rely on when a silo exits by itself.</summary>
public sealed class SupervisedSiloTests
{
    [Fact]
    public async Task WaitUntilRunning_AfterTheSiloExited_ReturnsItsSuccessorAndRecordsTheExit()
    {
        using var deadline = Deadline.Start();
        await using var postgres = await PostgresServer.StartAsync();
        var database = await postgres.CreateDatabaseAsync();
        string[] arguments = ["--Cluster:Endpoint", $"127.0.0.1:{LoopbackPorts.Allocate()}"];
        await using var silo = new SupervisedSilo(token => SiloProcess.StartAsync(database, token, arguments));
        await silo.StartAsync(deadline.Token);
        var first = silo.Process;

        await new Shell().RunAsync($"kill -KILL {first.ProcessId}", deadline.Token);
        await first.WaitForExitAsync(deadline.Token);
        var second = await silo.WaitUntilRunningAsync(deadline.Token);

        Assert.False(await first.TryFreezeAsync());
        Assert.True(await second.TryFreezeAsync());
        Assert.Equal("exited with code 137", silo.Exits.First().Reason);
    }
}
