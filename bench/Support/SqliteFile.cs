using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Bench.Support;

/// <summary>Writes the database of a stopped process, for history that would take too long to create by HTTP.</summary>
internal sealed class SqliteFile : IDisposable
{
    private readonly SqliteConnection _connection;

    public SqliteFile(string dataFolder, string name = "actors.db")
    {
        // It stays open, so that temporary tables last.
        _connection = new($"Data Source={Path.Combine(dataFolder, name)};Pooling=false");
        _connection.Open();
    }

    public SqliteConnection Connection => _connection;

    public void Execute(string sql) =>
        _connection.Execute(
            sql,
            new { now = TimeProvider.System.GetUtcNow().UtcTicks - DateTimeOffset.UnixEpoch.Ticks }
        );

    /// <summary>Adds copies of a table's first row that meets a condition. Does nothing without one.</summary>
    /// <param name="changes">The SQL for the columns that differ. It can use <c>i</c>, which counts from 1.</param>
    public void AddCopies(string table, int count, Dictionary<string, string> changes, string condition = "TRUE")
    {
        var columns = ListColumns(table);
        if (columns.Count == 0)
        {
            return;
        }

        var values = columns.Select(column => changes.GetValueOrDefault(column, $"model.{column}"));
        Execute(
            $"""
            WITH RECURSIVE numbers(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM numbers WHERE i < {count})
            INSERT INTO {table} ({string.Join(", ", columns)})
            SELECT {string.Join(", ", values)} FROM (SELECT * FROM {table} WHERE {condition} LIMIT 1) AS model, numbers
            """
        );
    }

    public List<string> ListColumns(string table) =>
        [.. _connection.Query<string>("SELECT name FROM pragma_table_info(@table)", new { table })];

    public int Count(string table) => _connection.ExecuteScalar<int>($"SELECT count(*) FROM {table}");

    public void Dispose() => _connection.Dispose();
}
