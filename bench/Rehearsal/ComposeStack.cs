using System.Net;

namespace Actors.Bench.Rehearsal;

/// <summary>The stack of <c>deploy/compose.yaml</c>, with a synchronous database replica.</summary>
internal sealed class ComposeStack : IAsyncDisposable
{
    private const string Compose = "docker compose -f deploy/compose.yaml -f bench/Rehearsal/compose.override.yaml";
    private const string Network = "actors_back";
    private const string Primary = "actors-postgres-1";
    private const string Standby = "actors-standby-1";

    private readonly string _folder = Directory.CreateTempSubdirectory("actors-rehearsal-").FullName;
    private readonly Shell _shell;
    private string _database = Primary;

    public ComposeStack() => _shell = new Shell(_folder);

    public static Uri Address { get; } = new("http://localhost");

    /// <summary>The operator's API key.</summary>
    public string Token { get; private set; } = "";

    /// <summary>The address at which the containers reach this machine.</summary>
    public IPAddress HostAddress { get; private set; } = IPAddress.None;

    /// <summary>Builds the images and starts the stack, as in docs/operate/containers.md.</summary>
    public async Task InstallAsync()
    {
        await PodmanEngine.StartAsync(_folder, _shell, CancellationToken.None);
        await File.WriteAllLinesAsync(
            Path.Combine(_folder, "deploy/.env"),
            ["ACTORS_NAME=localhost", $"ACTORS_PASSWORD={Guid.NewGuid():N}"]
        );
        await RunAsync($"{Compose} up --build --wait");
        var output = await RunAsync($"{Compose} exec -T api actors token create --name operator --scope admin");
        Token = output.Split('\n').Single(line => line.StartsWith("act_", StringComparison.Ordinal));
        HostAddress = IPAddress.Parse(
            await RunAsync($"docker network inspect --format '{{{{(index .Subnets 0).Gateway}}}}' {Network}")
        );

        await WaitForReplicaAsync("state = 'streaming'");
        await QueryAsync("ALTER SYSTEM SET synchronous_standby_names = '*'");
        await QueryAsync("SELECT pg_reload_conf()");
        await WaitForReplicaAsync("sync_state = 'sync'");
    }

    /// <summary>Makes a port of the loopback address reachable at <see cref="HostAddress"/>.</summary>
    public TcpRelay Expose(int port) =>
        TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, port), new IPEndPoint(HostAddress, port));

    /// <remarks>After <c>docker kill</c>, the engine would not restart the container.</remarks>
    public Task KillSiloAsync() =>
        RunAsync("kill -9 $(docker container inspect --format '{{.State.Pid}}' actors-silo-2)");

    /// <summary>Kills the database, promotes its replica, and gives the replica the database's host name.</summary>
    public async Task FailOverAsync()
    {
        await RunAsync($"docker stop --time 0 {Primary}");
        _database = Standby;
        await QueryAsync("SELECT pg_promote()");
        await RunAsync($"docker network disconnect {Network} {Standby}");
        await RunAsync($"docker network connect --alias postgres {Network} {Standby}");
    }

    /// <summary>Counts the lines of a database dump that contain an ASCII text, as such or as binary data.</summary>
    public async Task<int> CountInDatabaseAsync(string text)
    {
        var hex = Convert.ToHexStringLower(Encoding.ASCII.GetBytes(text));
        await RunAsync($"docker exec {_database} pg_dump -U actors >dump.sql");
        return int.Parse(
            await RunAsync($"grep -ciF -e '{text}' -e {hex} dump.sql || true"),
            CultureInfo.InvariantCulture
        );
    }

    /// <summary>Returns the lines that silos and API processes have logged as errors.</summary>
    public async Task<string[]> ReadLoggedErrorsAsync()
    {
        var log = await RunAsync($"{Compose} logs --no-color silo api");
        return Array.FindAll(log.Split('\n'), line =>
            line.Contains("Z error ", StringComparison.Ordinal) || line.Contains("Z fatal ", StringComparison.Ordinal)
        );
    }

    public async ValueTask DisposeAsync()
    {
        await PodmanEngine.StopAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private Task WaitForReplicaAsync(string condition) =>
        Poll.UntilAsync(
            async () =>
                await QueryAsync(
                    $"SELECT count(*) FROM pg_stat_replication WHERE {condition} AND application_name = 'walreceiver'"
                ) == "1",
            CancellationToken.None
        );

    private Task<string> QueryAsync(string sql) => RunAsync($"docker exec {_database} psql -U actors -Atc \"{sql}\"");

    private Task<string> RunAsync(string commands) => _shell.RunAsync(commands, CancellationToken.None);
}
