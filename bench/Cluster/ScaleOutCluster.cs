using Npgsql;

namespace Actors.Bench.Cluster;

/// <summary>A PostgreSQL server that counts its statements, a number of silos and one API process.</summary>
internal sealed class ScaleOutCluster : IAsyncDisposable
{
    private readonly PostgresServer _postgres;
    private readonly string _database;
    private readonly List<SiloProcess> _silos = [];
    private ApiProcess? _api;

    private ScaleOutCluster(PostgresServer postgres, string database)
    {
        _postgres = postgres;
        _database = database;
    }

    public ApiProcess Api => _api!;

    public IReadOnlyList<int> SiloProcessIds => _silos.ConvertAll(silo => silo.ProcessId);

    public static async Task<ScaleOutCluster> StartAsync(int siloCount)
    {
        var postgres = await PostgresServer.StartAsync(StatementCounts.ServerOption);
        var cluster = new ScaleOutCluster(postgres, await postgres.CreateDatabaseAsync());
        try
        {
            await cluster.StartProcessesAsync(siloCount);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    public Task<StatementCounts> CountStatementsAsync() =>
        StatementCounts.ReadAsync(_database, pattern: "", CancellationToken.None);

    /// <summary>Returns the CPU time of each of PostgreSQL's processes, by process ID.</summary>
    public async Task<Dictionary<int, TimeSpan>> ReadDatabaseCpuTimesAsync()
    {
        var times = new Dictionary<int, TimeSpan>();
        var ids = await QueryAsync<int[]>("SELECT array_agg(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid()");
        foreach (var id in ids)
        {
            try
            {
                times[id] = ProcessUsage.Read(id).CpuTime;
            }
            catch (Exception exception)
                when (exception is ArgumentException or InvalidOperationException or IOException)
            {
                // The process has just ended, as an idle connection or an autovacuum worker does.
            }
        }

        return times;
    }

    public async ValueTask DisposeAsync()
    {
        if (_api is not null)
        {
            await _api.DisposeAsync();
        }

        foreach (var silo in _silos)
        {
            await silo.DisposeAsync();
        }

        await _postgres.DisposeAsync();
    }

    private async Task StartProcessesAsync(int siloCount)
    {
        for (var i = 0; i < siloCount; i++)
        {
            _silos.Add(await SiloProcess.StartAsync(_database, CancellationToken.None));
        }

        _api = await ApiProcess.StartAsync(CancellationToken.None, "--ConnectionStrings:Actors", _database);
    }

    private async Task<T> QueryAsync<T>(string sql)
    {
        await using var connection = new NpgsqlConnection(_database + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return (T)(await command.ExecuteScalarAsync())!;
    }
}
