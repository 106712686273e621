namespace Actors.SystemTests.Cluster;

/// <summary>
/// Tests a cluster that keeps its membership in Redis (<c>ConnectionStrings:Redis</c>) and its data in PostgreSQL.
/// </summary>
[Collection(ExclusiveCollection.Name)]
public sealed class RedisClusterTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Silo_KilledWhileRedisIsDown_IsEvictedAndRejoinsTheSameClusterWhenRedisReturnsEmpty()
    {
        await using var cluster = await ProcessCluster.StartWithRedisAsync(silos: 2, apis: 1, Cancellation);
        await using var run = await FaultRun.StartAsync(cluster, Cancellation);
        using var client = cluster.Apis[0].Process.CreateClient();
        var killed = await cluster.FindScanningSiloAsync(run.Cancellation);
        var survivor = cluster.Silos.Single(silo => silo != killed);
        Assert.Equal(
            0,
            await StoredRows.CountAsync(cluster.DatabaseConnectionString, "SELECT count(*) FROM silo", Cancellation)
        );

        await cluster.Redis!.StopAsync();
        await client.WaitForStatusProblemAsync("Redis is not responding");
        await run.WaitForAcknowledgedScansAsync();
        await killed.Process.KillAsync();
        await run.WaitForAcknowledgedScansAsync();
        using var readiness = await client.GetAsync("/readyz", run.Cancellation);
        Assert.Equal(HttpStatusCode.OK, readiness.StatusCode);
        await cluster.Redis.StartAgainAsync(run.Cancellation);
        await run.WaitForAcknowledgedScansAsync();
        await killed.StartAsync(run.Cancellation);

        await cluster.WaitForMembershipAsync(members => members.Length == 2, "both are members", run.Cancellation);
        await client.WaitForStatusProblemAsync("Redis had lost the list of silos");
        await run.AssertRecoveredAsync();
        Assert.True(survivor.CrashCount == 0, survivor.Output);
    }

    [Fact]
    public async Task Silo_ThatFindsAnUnrelatedOrOutdatedTable_DoesNotFoundASecondCluster()
    {
        using var deadline = Deadline.Start();
        await using var redis = await RedisServer.StartAsync(deadline.Token);
        await using var otherRedis = await RedisServer.StartAsync(deadline.Token);
        var database = await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();
        await using var first = await StartSiloAsync(redis);
        var outdated = await redis.Database.KeyDumpAsync(RedisServer.MembershipKey);

        // No running silo can repair this server before the new one reads it. Its version is from an unrelated cluster.
        await otherRedis.Database.HashSetAsync(RedisServer.MembershipKey, "Version", 1_000);
        await using var second = await StartSiloAsync(otherRedis);

        Assert.Equal(2, (await otherRedis.GetMembersAsync()).Length);
        await Eventually.TrueAsync(HasTwoActiveSilosAsync);
        await redis.Database.ExecuteAsync("RESTORE", RedisServer.MembershipKey, 0, outdated!, "REPLACE");
        await Eventually.TrueAsync(HasTwoActiveSilosAsync);

        Task<SiloProcess> StartSiloAsync(RedisServer server) =>
            SiloProcess.StartAsync(database, deadline.Token, $"--ConnectionStrings:Redis={server.ConnectionString}");

        async Task<bool> HasTwoActiveSilosAsync() =>
            await redis.GetMembersAsync() is [{ Status: SiloStatus.Active }, { Status: SiloStatus.Active }];
    }
}
