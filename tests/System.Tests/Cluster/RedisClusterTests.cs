namespace Actors.SystemTests.Cluster;

/// <summary>
/// Tests a cluster that keeps its membership in Redis (<c>ConnectionStrings:Redis</c>) and its data in PostgreSQL.
/// </summary>
[Collection(ExclusiveCollection.Name)]
public sealed class RedisClusterTests
{
    private const int ReaderCount = 6;
    private const int ScansPerWait = 10;

    [Fact]
    public async Task Silo_KilledUnderLoad_IsDeclaredDeadInRedisAndNoScanIsLost()
    {
        using var deadline = Deadline.Start();
        await using var redis = await RedisServer.StartAsync(deadline.Token);
        var postgres = await PostgresServer.GetSharedAsync();
        var database = await postgres.CreateDatabaseAsync();
        var useRedis = $"--ConnectionStrings:Redis={redis.ConnectionString}";
        await using var survivor = SiloProcess.Start(database, useRedis);
        await using var killed = SiloProcess.Start(database, useRedis);
        await Task.WhenAll(survivor.WaitUntilActiveAsync(deadline.Token), killed.WaitUntilActiveAsync(deadline.Token));
        await using var api = await ApiProcess.StartAsync(
            deadline.Token,
            $"--ConnectionStrings:Actors={database}",
            useRedis
        );
        Assert.Equal([SiloStatus.Active, SiloStatus.Active], await ReadSiloStatusesAsync(redis, deadline.Token));
        Assert.Equal(0, await StoredRows.CountAsync(database, "SELECT count(*) FROM silo", deadline.Token));
        var venue = await TestCampaign.CreateAsync(
            api.BaseAddress,
            ApiProcess.AdminToken,
            "redis",
            ReaderCount,
            deadline.Token
        );
        await using var load = ScanLoad.Start(venue, [api.BaseAddress], new ScanHistory());
        await load.WaitForAcknowledgementsAsync(ScansPerWait, deadline.Token);

        await killed.KillAsync();

        await Eventually.TrueAsync(async () =>
            await ReadSiloStatusesAsync(redis, deadline.Token) is [SiloStatus.Active, SiloStatus.Dead]
        );
        await load.WaitForAcknowledgementsAsync(ScansPerWait, deadline.Token);
        await load.StopAsync(deadline.Token);
        Assert.Empty(load.History.FindViolations(await StoredScanLog.ReadAsync(database, venue.Slug, deadline.Token)));
    }

    /// <summary>
    /// Reads each silo's status from Redis. Orleans stores one hash, with a JSON entry per silo and a version number.
    /// </summary>
    private static async Task<SiloStatus[]> ReadSiloStatusesAsync(
        RedisServer redis,
        CancellationToken cancellationToken
    )
    {
        var key = Assert.Single(await redis.ExecuteAsync("KEYS '*'", cancellationToken));
        var values = await redis.ExecuteAsync($"HVALS '{key}'", cancellationToken);
        return
        [
            .. values
                .Select(value => JsonNode.Parse(value))
                .OfType<JsonObject>()
                .Select(entry => Enum.Parse<SiloStatus>(entry["Status"]!.ToString()))
                .Order(),
        ];
    }
}
