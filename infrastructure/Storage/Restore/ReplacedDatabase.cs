using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Actors.Storage;

/// <summary>Reads a database that is, or may have to be, replaced, as far as its damage allows.</summary>
internal sealed class ReplacedDatabase : IDisposable
{
    private readonly SqliteConnection? _tables;
    private readonly SqliteConnection? _states;
    private readonly NpgsqlDataSource? _postgres;

    /// <summary>Opens the embedded database of a data folder. Its files may be missing.</summary>
    public ReplacedDatabase(string dataPath)
    {
        Exists = SqliteDatabase.FileNames.Any(name => File.Exists(Path.Combine(dataPath, name)));
        _tables = TryOpen(Path.Combine(dataPath, SqliteDatabase.TablesFileName));
        _states = TryOpen(Path.Combine(dataPath, SqliteDatabase.StateFileName));
    }

    /// <summary>Reads PostgreSQL with a connection per query, because Npgsql closes one that meets damage.</summary>
    public ReplacedDatabase(NpgsqlDataSource postgres)
    {
        Exists = true;
        _postgres = postgres;
    }

    public bool Exists { get; }

    /// <summary>Passes on the rows of a query, up to the first that is unreadable.</summary>
    /// <param name="table">The table that the query reads.</param>
    /// <returns>Whether the query reached its end.</returns>
    public bool TryRead(string table, string sql, object? parameters, Action<IDictionary<string, object?>> handle)
    {
        using var pooled = _postgres?.OpenConnection();
        DbConnection? file = table == ComparedTable.StateTableName ? _states : _tables;
        return (pooled ?? file) is { } connection
            && TryEnumerate(connection.Query<object>(sql, parameters, buffered: false), handle);
    }

    public bool HasTable(string table)
    {
        var sql = _postgres is null
            ? "SELECT 1 AS found FROM sqlite_schema WHERE name = @table"
            : "SELECT 1 AS found WHERE to_regclass(@table) IS NOT NULL";
        var isFound = false;
        TryRead(table, sql, new { table }, _ => isFound = true);
        return isFound;
    }

    /// <summary>
    /// Returns whether a module has records in it. The token, account and settings of a new installation do not count.
    /// </summary>
    public bool HoldsRecords(IEnumerable<ModuleSchema> modules)
    {
        var hasRow = false;
        var tables = modules
            .SelectMany(module => module.Losses.Concat(module.Withdrawals))
            .SelectMany(kind => kind.Tables);
        foreach (var table in tables.Distinct().Where(table => HasTable(table.Source)).TakeWhile(_ => !hasRow))
        {
            var sql = $"SELECT 1 AS found FROM {table.Source} WHERE {table.Filter} LIMIT 1";
            TryRead(table.Source, sql, new { backupPosition = 0L }, _ => hasRow = true);
        }

        return hasRow;
    }

    public void Dispose()
    {
        _tables?.Dispose();
        _states?.Dispose();
    }

    /// <summary>The handler runs outside the try block, because a full disk must not count as damage.</summary>
    private static bool TryEnumerate(IEnumerable<object> query, Action<IDictionary<string, object?>> handle)
    {
        using var rows = query.GetEnumerator();
        while (true)
        {
            try
            {
                if (!rows.MoveNext())
                {
                    return true;
                }
            }
            catch (Exception exception) when (IsDamage(exception))
            {
                return false;
            }

            handle((IDictionary<string, object?>)rows.Current);
        }
    }

    private static bool IsDamage(Exception exception) =>
        exception switch
        {
            // Class XX has the errors about corrupted data, and class 58 those of the file system.
            PostgresException postgres => postgres.SqlState[..2] is "XX" or "58",
            _ => exception is SqliteException or DataException or InvalidOperationException or ArgumentException,
        };

    private static SqliteConnection? TryOpen(string file)
    {
        SqliteConnection? connection = null;
        try
        {
            connection = SqliteDatabase.Connect(file, SqliteOpenMode.ReadOnly);
            // With this setting, SQLite still reads a truncated file, and one whose schema is partly damaged.
            connection.Execute("PRAGMA writable_schema = ON");
            return connection;
        }
        catch (SqliteException)
        {
            connection?.Dispose();
            return null;
        }
    }
}
