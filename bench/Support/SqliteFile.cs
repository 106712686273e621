using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Bench.Support;

/// <summary>Writes the database of a stopped process, for history that would take too long to create by HTTP.</summary>
internal sealed class SqliteFile(string dataFolder, string name = "actors.db") : IDisposable
{
    private readonly SqliteConnection _connection = new($"Data Source={Path.Combine(dataFolder, name)};Pooling=false");

    public void Execute(string sql) =>
        _connection.Execute(
            sql,
            new { now = TimeProvider.System.GetUtcNow().UtcTicks - DateTimeOffset.UnixEpoch.Ticks }
        );

    /// <summary>Adds copies of a table's first row.</summary>
    /// <param name="changes">The SQL for the columns that differ. It can use <c>i</c>, which counts from 1.</param>
    public void AddCopies(string table, int count, Dictionary<string, string> changes)
    {
        var columns = _connection.Query<string>("SELECT name FROM pragma_table_info(@table)", new { table }).ToList();
        var values = columns.Select(column => changes.GetValueOrDefault(column, $"model.{column}"));
        Execute(
            $"""
            WITH RECURSIVE numbers(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM numbers WHERE i < {count})
            INSERT INTO {table} ({string.Join(", ", columns)})
            SELECT {string.Join(", ", values)} FROM (SELECT * FROM {table} LIMIT 1) AS model, numbers
            """
        );
    }

    public int Count(string table) => _connection.ExecuteScalar<int>($"SELECT count(*) FROM {table}");

    public void Dispose() => _connection.Dispose();
}
