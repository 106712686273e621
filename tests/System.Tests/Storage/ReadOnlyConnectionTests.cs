using Actors.Silo.Hosting;
using Actors.SystemTests.Cluster;
using Dapper;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Actors.SystemTests.Storage;

/// <summary>Tests connections that stay open but become read-only, as after a switchover.</summary>
[Collection(ExclusiveCollection.Name)]
public sealed class ReadOnlyConnectionTests : IDisposable
{
    private const string WriteSql = "UPDATE storage_generation SET counter = counter";

    private static readonly GrainId s_grain = GrainId.Create("test", "a");

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    /// <remarks>Only the writer's own pool is read-only, so no other can notice it first.</remarks>
    [Theory]
    [InlineData("tables")]
    [InlineData("batches")]
    [InlineData("grain state")]
    [InlineData("reminders")]
    [InlineData("membership")]
    [InlineData("membership copy")]
    public async Task Write_AfterItsConnectionsBecameReadOnly_FailsAtMostOnce(string writer)
    {
        using var silo = CreateSilo(await CreateDatabaseAsync());
        await silo.StartAsync(Cancellation);
        var services = silo.Services;
        var database = services.GetRequiredService<PostgresDatabase>();
        var tables = services.GetRequiredService<Tables>();
        var copies = services.GetRequiredService<MembershipCopyStore>();
        (NpgsqlDataSource Pool, Func<Task> WriteAsync) target = writer switch
        {
            "tables" => (database.TablePool, () => WriteAsync(tables)),
            "batches" => (database.BatchPool, () => WriteAsync(tables.ForBatches)),
            "grain state" => (database.GrainPool, () => WriteStateAsync(services)),
            "reminders" => (database.GrainPool, () => WriteReminderAsync(services)),
            "membership" => (database.MembershipPool, () => WriteMemberAsync(services)),
            _ => (database.MembershipPool, () => copies.TrySaveAsync("test", 1, "{}", Cancellation)),
        };
        await MakeReadOnlyAsync(target.Pool);

        await Record.ExceptionAsync(target.WriteAsync);
        await target.WriteAsync();

        // A new connection keeps other clusters out, as the old ones did.
        var lockCount = await tables.FindAsync<long>(
            $"SELECT count(*) FROM pg_locks WHERE pid = pg_backend_pid() AND classid = {ClusterLock.LockNamespace}",
            parameters: null,
            Cancellation
        );
        Assert.Equal(1, lockCount);
        await silo.StopAsync(Cancellation);
    }

    [Fact]
    public async Task Switchover_ToASynchronousReplica_MovesEveryConnectionAndStartsAnEpoch()
    {
        await using var primary = await PostgresServer.StartAsync();
        using var address = TcpRelay.Start(primary.Endpoint);
        await using var services = OpenStorage(await primary.CreateDatabaseAsync(), address);
        var database = services.GetRequiredService<PostgresDatabase>();
        var tables = services.GetRequiredService<Tables>();
        using var relay = new PostgresSignalRelay(database, tables, NullLogger<PostgresSignalRelay>.Instance);
        var signal = tables.Signals["work"];
        await relay.StartAsync(Cancellation);
        await Poll.UntilAsync(() => signal.Count == 1, Cancellation);
        await WriteAsync(tables.ForBatches);
        await using var replica = await primary.StartReplicaAsync();
        await SetAsync(primary, tables, "synchronous_standby_names", "*");
        await database.CheckForFailoverAsync(Cancellation);
        // This commit waits until the replica has everything that the check has seen.
        await WriteAsync(tables);

        await SwitchOverAsync(primary, replica, address, tables);

        await WriteAsync(tables);
        await WriteAsync(tables.ForBatches);
        await database.CheckForFailoverAsync(Cancellation);
        var epoch = await services.GetRequiredService<EpochStore>().RefreshAsync(Cancellation);
        Assert.Equal(EpochReason.Failover, epoch.Reason);

        // The listener raises every signal when it has connected again.
        await Poll.UntilAsync(() => signal.Count == 2, Cancellation);
        await replica.ExecuteAsync("NOTIFY actors_signal, 'other work'", database: "db1");
        await Poll.UntilAsync(() => signal.Count == 3, Cancellation);
        await relay.StopAsync(Cancellation);
    }

    [Fact]
    public async Task Switchover_ToAnAsynchronousReplica_RejectsFurtherWrites()
    {
        await using var primary = await PostgresServer.StartAsync();
        using var address = TcpRelay.Start(primary.Endpoint);
        await using var services = OpenStorage(await primary.CreateDatabaseAsync(), address);
        var tables = services.GetRequiredService<Tables>();
        await using var replica = await primary.StartReplicaAsync();

        await SwitchOverAsync(primary, replica, address, tables);

        var exception = await Assert.ThrowsAsync<DatabaseRestoredException>(() => WriteAsync(tables));
        Assert.Contains("asynchronous replica", exception.Message, StringComparison.Ordinal);
    }

    /// <summary>Leaves the old primary running with its connections, and lets one write fail there.</summary>
    private static async Task SwitchOverAsync(
        PostgresServer primary,
        PostgresServer replica,
        TcpRelay address,
        Tables tables
    )
    {
        await SetAsync(primary, tables, "default_transaction_read_only", "on");
        await replica.PromoteAsync();
        address.Target = replica.Endpoint;

        var exception = await Assert.ThrowsAsync<DependencyUnavailableException>(() => WriteAsync(tables));
        Assert.Contains("read-only", exception.Message, StringComparison.Ordinal);
    }

    /// <summary>Changes a setting of the server, and waits until it applies to an open connection.</summary>
    private static async Task SetAsync(PostgresServer server, Tables tables, string name, string value)
    {
        await server.ExecuteAsync($"ALTER SYSTEM SET {name} = '{value}'");
        await server.ExecuteAsync("SELECT pg_reload_conf()");
        await Poll.UntilAsync(
            async () => await tables.FindAsync<string>($"SHOW {name}", parameters: null, Cancellation) == value,
            Cancellation
        );
    }

    private static async Task MakeReadOnlyAsync(NpgsqlDataSource pool)
    {
        var size = new NpgsqlConnectionStringBuilder(pool.ConnectionString).MaxPoolSize;
        List<NpgsqlConnection> connections = [];
        while (connections.Count < size)
        {
            connections.Add(await pool.OpenConnectionAsync(Cancellation));
        }

        foreach (var connection in connections)
        {
            await connection.ExecuteAsync("SET default_transaction_read_only = on");
            await connection.DisposeAsync();
        }
    }

    private static Task<int> WriteAsync(Tables tables) =>
        tables.WriteAsync(WriteSql, parameters: null, Cancellation).AsTask();

    private static Task WriteStateAsync(IServiceProvider services) =>
        services
            .GetRequiredService<Orleans.Storage.IGrainStorage>()
            .WriteStateAsync($"test-{Guid.NewGuid():N}", s_grain, new GrainState<string>("value"));

    private static Task<string?> WriteReminderAsync(IServiceProvider services) =>
        services
            .GetRequiredService<IReminderTable>()
            .UpsertRow(
                new ReminderEntry
                {
                    GrainId = s_grain,
                    ReminderName = "test",
                    StartAt = TimeProvider.System.GetUtcNow().AddDays(1).UtcDateTime,
                    Period = TimeSpan.FromDays(1),
                }
            );

    private static async Task WriteMemberAsync(IServiceProvider services)
    {
        var table = services.GetRequiredService<IMembershipTable>();
        var now = TimeProvider.System.GetUtcNow().UtcDateTime;
        var member = new MembershipEntry
        {
            SiloAddress = SiloAddress.New(IPAddress.Loopback, LoopbackPorts.Allocate(), generation: 1),
            SiloName = "other",
            HostName = "other",
            Status = SiloStatus.Dead,
            StartTime = now,
            IAmAliveTime = now,
        };
        var version = (await table.ReadAllAsync(Cancellation)).Version.Next();
        Assert.True(await table.InsertRowAsync(member, version, Cancellation));
    }

    private static async Task<string> CreateDatabaseAsync() =>
        await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();

    private ServiceProvider OpenStorage(string database, TcpRelay address) =>
        new ServiceCollection()
            .AddPostgresStorage($"{database};Port={address.Endpoint.Port}", _folder.Path)
            .BuildServiceProvider();

    /// <summary>Creates a silo with Orleans' own providers, but without the modules and their jobs.</summary>
    private IHost CreateSilo(string database)
    {
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddSingleton(TimeProvider.System);
        Assert.Empty(SiloSettings.Create([]).BindAndValidate(builder.Configuration, builder.Services));
        builder.Services.AddActorsStorage([], _folder.Path, database, exclusive: true, cluster: "test");
        builder.AddClusterSilo([], builder.Services.GetSettings<ClusterOptions>(), redis: null);
        return builder.Build();
    }
}
