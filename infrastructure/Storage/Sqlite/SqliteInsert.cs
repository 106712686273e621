using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Actors.Storage;

/// <summary>
/// A prepared INSERT statement that binds parameters by index. <see cref="SqliteCommand"/> is slower because it looks
/// up every parameter by name on each execution.
/// </summary>
internal sealed class SqliteInsert : IDisposable
{
    private readonly sqlite3 _database;
    private readonly sqlite3_stmt _statement;

    /// <param name="sql">
    /// The INSERT statement, with one <c>?</c> per value and a last <c>?</c> for the row's log position (see
    /// <see cref="AppendBatch.PositionColumn"/>).
    /// </param>
    public SqliteInsert(sqlite3 database, string sql)
    {
        _database = database;
        ThrowIfError(raw.sqlite3_prepare_v2(database, sql, out _statement));
    }

    /// <summary>Inserts a row. Returns false if the row was skipped because of a conflict.</summary>
    public bool Execute(object?[] values, long position)
    {
        for (var i = 0; i < values.Length; i++)
        {
            ThrowIfError(Bind(i + 1, values[i]));
        }

        ThrowIfError(raw.sqlite3_bind_int64(_statement, values.Length + 1, position));
        raw.sqlite3_step(_statement);
        ThrowIfError(raw.sqlite3_reset(_statement));
        return raw.sqlite3_changes(_database) == 1;
    }

    public void Dispose() => _statement.Dispose();

    private int Bind(int column, object? value)
    {
        switch (value)
        {
            case null:
                return raw.sqlite3_bind_null(_statement, column);
            case Guid id:
                Span<byte> bytes = stackalloc byte[16];
                id.TryWriteBytes(bytes, bigEndian: true, out _);
                return raw.sqlite3_bind_blob(_statement, column, bytes);
            case long number:
                return raw.sqlite3_bind_int64(_statement, column, number);
            case int number:
                return raw.sqlite3_bind_int(_statement, column, number);
            case bool flag:
                return raw.sqlite3_bind_int(_statement, column, flag ? 1 : 0);
            default:
                return raw.sqlite3_bind_text(_statement, column, value as string ?? ColumnTypes.ToJson(value));
        }
    }

    private void ThrowIfError(int result) => SqliteException.ThrowExceptionForRC(result, _database);
}
