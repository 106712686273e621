namespace Actors.SystemTests.Cluster;

/// <summary>Tests failovers to a real streaming replica.</summary>
[Collection(ExclusiveCollection.Name)]
public sealed class FailoverTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Failover_ToAReplicaThatLacksAScan_RestartsTheProcessesAndRecoversTheScan()
    {
        var startedAt = TimeProvider.System.GetUtcNow();
        await using var primary = await PostgresServer.StartAsync();
        var database = await primary.CreateDatabaseAsync();
        string[] endpoint = ["--Cluster:Endpoint", $"127.0.0.1:{LoopbackPorts.Allocate()}"];
        await using var silo = await SiloProcess.StartAsync(database, Cancellation, endpoint);
        await using var api = await ApiProcess.StartAsync(Cancellation, "--ConnectionStrings:Actors", database);
        using var client = api.CreateClient();
        var ticket = await RecoveringReader.CreateCampaignWithTicketAsync(client);
        var north = await RecoveringReader.CreateAsync(client, "North");
        var south = await RecoveringReader.CreateAsync(client, "South");
        await using var replica = await primary.StartReplicaAsync();
        await replica.StopAsync();
        Assert.Equal("admitted", await north.AskAsync(ticket));

        await replica.TakeOverFromAsync(primary);

        await silo.WaitForOutputAsync("an asynchronous replica").WaitAsync(Poll.Timeout, Cancellation);
        await silo.WaitForExitAsync(Cancellation);
        await Poll.UntilAsync(() => api.Output.Contains("was replaced", StringComparison.Ordinal), Cancellation);
        await api.KillAsync();
        await using var restarted = await SiloProcess.StartAsync(database, Cancellation, endpoint);
        await api.RestartAsync(Cancellation, "--ConnectionStrings:Actors", database);
        Assert.Equal("admitted", await south.AskAsync(ticket));
        Assert.NotEqual(Guid.Empty, (Guid)(await north.SyncAsync())["epoch"]!);
        await north.ResendAsync();
        await north.AssertRecoveredWithConflictAsync();
        var status = await client.GetFromJsonAsync<JsonNode>("/api/status".ToUri(), Cancellation);
        var loss = status!["stored"]!["epoch"]!["loss"]!;
        Assert.True((bool)loss["isUnconfirmed"]!);
        Assert.InRange((DateTimeOffset)loss["survivedUntil"]!, startedAt, (DateTimeOffset)loss["startedAt"]!);
    }

    [Fact]
    public async Task Failover_ToASynchronousReplica_StartsAnEpochWithoutStoppingTheProcess()
    {
        await using var primary = await PostgresServer.StartAsync();
        using var folder = new TemporaryFolder();
        await using var services = new ServiceCollection()
            .AddPostgresStorage(await primary.CreateDatabaseAsync(), folder.Path)
            .BuildServiceProvider();
        var database = services.GetRequiredService<PostgresDatabase>();
        await using var replica = await primary.StartReplicaAsync();
        await primary.ExecuteAsync("ALTER SYSTEM SET synchronous_standby_names = '*'");
        await primary.StopAsync();
        await primary.StartAgainAsync();
        await Poll.UntilAsync(IsCheckedAsync, Cancellation);
        // This commit waits until the replica has everything that the check has seen.
        await primary.ExecuteAsync("CREATE TABLE marker ()");
        await replica.StopAsync();

        await replica.TakeOverFromAsync(primary);

        await Poll.UntilAsync(IsCheckedAsync, Cancellation);
        var epoch = await services.GetRequiredService<EpochStore>().RefreshAsync(Cancellation);
        Assert.Equal(EpochReason.Failover, epoch.Reason);
        Assert.False((await services.GetRequiredService<EpochStore>().FindLossAsync(Cancellation))!.IsUnconfirmed);

        async Task<bool> IsCheckedAsync()
        {
            var exception = await Record.ExceptionAsync(() => database.CheckForFailoverAsync(Cancellation));
            database.ThrowIfReplaced();
            return exception is null;
        }
    }
}
