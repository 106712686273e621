using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Copies the readable rows of one table from the replaced database into the extract.</summary>
/// <param name="copy">The unpacked backup, with the extract attached as <c>replaced</c>.</param>
internal sealed class TableExtractor(
    SqliteConnection copy,
    ReplacedDatabase replaced,
    ComparedTable table,
    DateTimeOffset backupTime
)
{
    private readonly string[] _columns = table.ColumnNames;
    private readonly string _columnList = string.Join(", ", table.ColumnNames);
    private readonly string _fromSql = $"FROM {table.Source} WHERE {table.Filter}";
    private readonly string _hasKeySql = string.Join(" AND ", table.KeyNames.Select(name => $"{name} = @{name}"));
    private readonly object _parameters = new { backupPosition = LogPositionCounter.GetPositionAt(backupTime) };

    /// <returns>Whether every row was readable.</returns>
    public bool Extract(CancellationToken cancellationToken)
    {
        copy.Execute(
            $"""
            CREATE TABLE replaced.{table.Name} AS SELECT {_columnList} FROM {table.Source} WHERE FALSE;
            CREATE UNIQUE INDEX replaced.{table.Name}_key ON {table.Name} ({table.Key})
            """
        );
        using var insert = copy.CreateCommand();
        var values = Array.ConvertAll(_columns, name => insert.Parameters.AddWithValue($"@{name}", DBNull.Value));
        var placeholders = string.Join(", ", values.Select(value => value.ParameterName));
        insert.CommandText = $"INSERT OR IGNORE INTO replaced.{table.Name} ({_columnList}) VALUES ({placeholders})";

        // Select all columns, because a database that is too damaged to be upgraded may lack some of the wanted ones.
        var defaults = ReadDefaults();
        return replaced.TryRead(table.Source, $"SELECT * {_fromSql}", _parameters, Insert)
            || ExtractByKey(Insert, cancellationToken);

        void Insert(IDictionary<string, object?> row)
        {
            cancellationToken.ThrowIfCancellationRequested();
            for (var i = 0; i < values.Length; i++)
            {
                var value = row.TryGetValue(_columns[i], out var stored)
                    ? stored
                    : defaults.GetValueOrDefault(_columns[i]);
                values[i].Value = value is Guid uuid ? uuid.ToByteArray(bigEndian: true) : value ?? DBNull.Value;
            }

            insert.ExecuteNonQuery();
        }
    }

    /// <summary>Returns the value that each column gets in the existing rows when an upgrade adds it.</summary>
    private Dictionary<string, object?> ReadDefaults() =>
        copy.Query<(string Name, string? Expression)>(
                "SELECT name, dflt_value FROM pragma_table_info(@Source, 'main')",
                new { table.Source }
            )
            .ToDictionary(
                column => column.Name,
                column => copy.ExecuteScalar($"SELECT {column.Expression ?? "NULL"}"),
                StringComparer.Ordinal
            );

    /// <summary>
    /// A scan ends at the first damaged page, whereas a lookup fails only for the rows on that page. The keys come from
    /// the table's index and from the backup.
    /// </summary>
    private bool ExtractByKey(Action<IDictionary<string, object?>> insert, CancellationToken cancellationToken)
    {
        var keysSql = $"SELECT {table.Key} {_fromSql} ORDER BY {table.Key}";
        var keys = copy.Query<object>(keysSql, _parameters).Cast<IDictionary<string, object?>>().ToList();
        var isComplete = replaced.TryRead(table.Source, keysSql, _parameters, keys.Add);
        foreach (var key in keys.Select(ToParameters))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var isExtracted = copy.ExecuteScalar<bool>($"SELECT 1 FROM replaced.{table.Name} WHERE {_hasKeySql}", key);
            if (!isExtracted && !replaced.TryRead(table.Source, $"SELECT * {_fromSql} AND {_hasKeySql}", key, insert))
            {
                isComplete = false;
                copy.Execute(
                    $"INSERT INTO replaced.{table.Name} SELECT {_columnList} {_fromSql} AND {_hasKeySql}",
                    key
                );
            }
        }

        return isComplete;
    }

    private DynamicParameters ToParameters(IDictionary<string, object?> key)
    {
        var parameters = new DynamicParameters(_parameters);
        foreach (var (name, value) in key)
        {
            // SQLite has UUIDs as bytes, which PostgreSQL cannot compare with its own.
            parameters.Add(name, value is byte[] { Length: 16 } uuid ? new Guid(uuid, bigEndian: true) : value);
        }

        return parameters;
    }
}
