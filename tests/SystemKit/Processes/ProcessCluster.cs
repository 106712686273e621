using Npgsql;

namespace Actors.SystemKit;

/// <summary>
/// A test cluster of real processes: silos, API processes and a dedicated PostgreSQL server. Connections to the silos
/// and the database pass through TCP proxies (<see cref="TcpRelay"/>), so that tests can inject network faults.
/// </summary>
public sealed class ProcessCluster : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_waitTimeout = TimeSpan.FromMinutes(4);

    private ProcessCluster(PostgresServer server, string database, int silos, int apis, string[] settings)
    {
        Postgres = server;
        DatabaseConnectionString = database;
        Silos =
        [
            .. Enumerable
                .Range(0, silos)
                .Select(_ => CreateWithDatabaseRelay((text, relay) => new ClusterSilo(text, relay, settings))),
        ];
        Apis =
        [
            .. Enumerable
                .Range(0, apis)
                .Select(_ => CreateWithDatabaseRelay((text, relay) => new ClusterApi(text, relay, settings))),
        ];
    }

    /// <summary>The cluster's dedicated PostgreSQL server.</summary>
    public PostgresServer Postgres { get; private set; }

    /// <summary>The server that holds the membership, or null if PostgreSQL does.</summary>
    public RedisServer? Redis { get; private init; }

    /// <summary>
    /// A connection string that reaches the database directly, unaffected by injected network faults.
    /// </summary>
    public string DatabaseConnectionString { get; }

    public ImmutableArray<ClusterSilo> Silos { get; }

    public ImmutableArray<ClusterApi> Apis { get; }

    /// <summary>Starts the cluster and waits until all nodes are ready.</summary>
    /// <param name="silos">The number of silos.</param>
    /// <param name="apis">The number of API processes.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <param name="settings">Command-line arguments for every process.</param>
    public static Task<ProcessCluster> StartAsync(
        int silos,
        int apis,
        CancellationToken cancellationToken,
        params string[] settings
    ) => StartCoreAsync(silos, apis, redis: null, settings, cancellationToken);

    /// <summary>Starts a cluster that keeps its membership in a dedicated Redis server.</summary>
    public static async Task<ProcessCluster> StartWithRedisAsync(
        int silos,
        int apis,
        CancellationToken cancellationToken
    )
    {
        var redis = await RedisServer.StartAsync(cancellationToken);
        string[] settings = [$"--ConnectionStrings:Redis={redis.ConnectionString}"];
        return await StartCoreAsync(silos, apis, redis, settings, cancellationToken);
    }

    /// <summary>Reads the membership table, without dead silos.</summary>
    public async Task<ImmutableArray<ClusterMemberRow>> GetMembersAsync(CancellationToken cancellationToken)
    {
        if (Redis is not null)
        {
            return await Redis.GetMembersAsync();
        }

        await using var connection = new NpgsqlConnection(DatabaseConnectionString + ";Pooling=false");
        await connection.OpenAsync(cancellationToken);
        return await connection.QueryRowsAsync<ClusterMemberRow>(
            """
            SELECT Address || ':' || Port AS id, Generation, Status,
              IAmAliveTime > now() - interval '15 seconds' AS has_recent_heartbeat
            FROM silo WHERE Status <> 6 ORDER BY 1
            """,
            parameters: null,
            cancellationToken
        );
    }

    /// <summary>
    /// Returns the silo that has stored the latest scan. A campaign's grains share one silo, so a fault on any other
    /// would miss them. Call it while scans are being sent.
    /// </summary>
    public async Task<ClusterSilo> FindScanningSiloAsync(CancellationToken cancellationToken)
    {
        await using var connection = new NpgsqlConnection(DatabaseConnectionString + ";Pooling=false");
        await connection.OpenAsync(cancellationToken);
        await using var command = new NpgsqlCommand(
            """
            SELECT application_name FROM pg_stat_activity
            WHERE query LIKE '%INSERT INTO tally_event %' AND pid <> pg_backend_pid()
              AND query_start > now() - interval '1 second'
            ORDER BY query_start DESC LIMIT 1
            """,
            connection
        );
        string? name = null;
        await WaitUntilAsync(
            async token =>
            {
                name = (string?)await command.ExecuteScalarAsync(token);
                return name is not null;
            },
            "a silo stores a scan",
            cancellationToken
        );
        return Silos.Single(silo => silo.Name == name);
    }

    /// <summary>Waits until the membership table satisfies a condition.</summary>
    public Task WaitForMembershipAsync(
        Func<ImmutableArray<ClusterMemberRow>, bool> condition,
        string description,
        CancellationToken cancellationToken
    ) => WaitUntilAsync(async token => condition(await GetMembersAsync(token)), description, cancellationToken);

    /// <summary>Waits until the other silos have declared this one dead.</summary>
    public Task WaitUntilDeclaredDeadAsync(ClusterSilo silo, CancellationToken cancellationToken) =>
        WaitForMembershipAsync(
            members => !members.Any(member => member.Id == silo.Name && member.Status is SiloStatus.Active),
            "the silo is evicted",
            cancellationToken
        );

    /// <summary>
    /// Cuts the network between a silo and the other running silos. Silos that start later are not affected.
    /// </summary>
    public void CutOffFromOtherSilos(ClusterSilo silo)
    {
        var others = Silos.Remove(silo);
        silo.SiloPortRelay.PauseTraffic([.. others.Select(other => other.Process.ProcessId)]);
        foreach (var other in others)
        {
            other.SiloPortRelay.PauseTraffic(silo.Process.ProcessId);
        }
    }

    /// <summary>Crashes the database server and promotes a replica, which the cluster then owns.</summary>
    public async Task FailOverToAsync(PostgresServer replica)
    {
        await replica.TakeOverFromAsync(Postgres);
        await Postgres.DisposeAsync();
        Postgres = replica;
    }

    /// <summary>Restores the connections to all silos, from silos and from API processes.</summary>
    public void HealNetwork()
    {
        foreach (var silo in Silos)
        {
            silo.SiloPortRelay.RestoreTraffic();
            silo.GatewayRelay.RestoreTraffic();
        }
    }

    /// <summary>
    /// Waits until every silo is an active member with a recent heartbeat and every API process is ready.
    /// </summary>
    public async Task WaitUntilHealthyAsync(CancellationToken cancellationToken)
    {
        var names = Silos.Select(silo => silo.Name).Order(StringComparer.Ordinal).ToList();
        await WaitForMembershipAsync(
            members =>
                members.All(member => member is { Status: SiloStatus.Active, HasRecentHeartbeat: true })
                && members
                    .Select(member => member.Id)
                    .Order(StringComparer.Ordinal)
                    .SequenceEqual(names, StringComparer.Ordinal),
            "all silos are active members",
            cancellationToken
        );
        foreach (var api in Apis)
        {
            using var client = api.Process.CreateClient(admin: false);
            await WaitUntilAsync(
                async token =>
                {
                    using var response = await client.GetAsync(new Uri("/readyz", UriKind.Relative), token);
                    return response.IsSuccessStatusCode;
                },
                "every API process is ready",
                cancellationToken
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var api in Apis)
        {
            await api.DisposeAsync();
        }

        foreach (var silo in Silos)
        {
            await silo.DisposeAsync();
        }

        await Postgres.DisposeAsync();
        if (Redis is not null)
        {
            await Redis.DisposeAsync();
        }
    }

    private static async Task<ProcessCluster> StartCoreAsync(
        int silos,
        int apis,
        RedisServer? redis,
        string[] settings,
        CancellationToken cancellationToken
    )
    {
        var server = await PostgresServer.StartAsync();
        var database = await server.CreateDatabaseAsync("actors");
        var cluster = new ProcessCluster(server, database, silos, apis, settings) { Redis = redis };
        try
        {
            await Task.WhenAll(cluster.Silos.Select(silo => silo.StartAsync(cancellationToken)));
            await Task.WhenAll(cluster.Apis.Select(api => api.StartAsync(cancellationToken)));
            await cluster.WaitUntilHealthyAsync(cancellationToken);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    private async Task WaitUntilAsync(
        Func<CancellationToken, Task<bool>> condition,
        string description,
        CancellationToken cancellationToken
    )
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(s_waitTimeout);
        try
        {
            while (!await condition(timeout.Token))
            {
                await Task.Delay(s_pollInterval, TimeProvider.System, timeout.Token);
            }
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            var members = string.Join("; ", await GetMembersAsync(cancellationToken));
            throw new TimeoutException(
                $"Timed out after {s_waitTimeout.TotalSeconds} s waiting until {description}. Members: {members}.\n"
                    + string.Join('\n', Silos.Select(silo => $"--- {silo.Name}\n{silo.Process.Output}")),
                exception
            );
        }
    }

    private T CreateWithDatabaseRelay<T>(Func<string, TcpRelay, T> create)
    {
        var settings = new NpgsqlConnectionStringBuilder(DatabaseConnectionString);
        var relay = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, settings.Port), LoopbackPorts.Allocate());
        settings.Port = relay.Endpoint.Port;
        return create(settings.ConnectionString, relay);
    }
}
