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

    public static async Task<ScaleOutCluster> StartAsync(int siloCount, string? publishFolder = null)
    {
        var postgres = await PostgresServer.StartAsync(StatementCounts.ServerOption);
        var cluster = new ScaleOutCluster(postgres, await postgres.CreateDatabaseAsync());
        try
        {
            await cluster.StartProcessesAsync(siloCount, publishFolder);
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

    /// <summary>Returns how often each statement has run, except those that read the statistics.</summary>
    public async Task<Dictionary<string, double>> CountStatementsByTextAsync()
    {
        var json = await QueryAsync<string>(
            """
            CREATE EXTENSION IF NOT EXISTS pg_stat_statements;
            SELECT json_object_agg(statement, calls)::text FROM (
              SELECT regexp_replace(query, '\s+', ' ', 'g') AS statement, sum(calls) AS calls
              FROM pg_stat_statements WHERE query !~ 'pg_stat_' GROUP BY 1) AS counts
            """
        );
        return JsonSerializer.Deserialize<Dictionary<string, double>>(json)!;
    }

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

    private async Task StartProcessesAsync(int siloCount, string? publishFolder)
    {
        for (var i = 0; i < siloCount; i++)
        {
            var silo = SiloProcess.StartPublished(publishFolder, _database);
            _silos.Add(silo);
            await silo.WaitUntilActiveAsync(CancellationToken.None);
        }

        _api = await ApiProcess.StartPublishedAsync(
            publishFolder,
            CancellationToken.None,
            "--ConnectionStrings:Actors",
            _database
        );
    }

    private async Task<T> QueryAsync<T>(string sql)
    {
        await using var connection = new NpgsqlConnection(_database + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return (T)(await command.ExecuteScalarAsync())!;
    }
}
