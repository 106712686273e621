using Npgsql;

namespace Actors.Migrations;

/// <summary>Runs SQL on either database, in the connection's open transaction and without a time limit.</summary>
/// <remarks>
/// Parameters are the properties of an anonymous object. Values can have the types of <see cref="Row.Get{T}"/>. A
/// <see cref="JsonNode"/> is written as text, so use <see cref="StoredJson.ToBytes"/> for a <c>$bytes$</c> column.
/// </remarks>
internal class Database(DbConnection connection)
{
    private const int PageSize = 2_000;

    private int _lastName;

    public bool IsPostgres => connection is NpgsqlConnection;

    /// <summary>Runs statements, which may contain <see cref="Placeholders"/>.</summary>
    /// <returns>The number of changed rows.</returns>
    public int Execute(string sql, object? parameters = null)
    {
        using var command = CreateCommand(sql, parameters);
        return command.ExecuteNonQuery();
    }

    /// <summary>Returns the first value of the first row, or null if there is no row.</summary>
    public T Scalar<T>(string sql, object? parameters = null)
    {
        using var command = CreateCommand(sql, parameters);
        return Row.Convert<T>(command.ExecuteScalar());
    }

    /// <summary>Reads all rows at once. Use it for a few rows, and <see cref="Stream"/> for a whole table.</summary>
    public List<Row> Query(string sql, object? parameters = null) => [.. Read(sql, parameters)];

    /// <summary>Reads rows as they are needed. Other statements can run meanwhile.</summary>
    /// <remarks>On SQLite, the query may see their changes. <see cref="Update"/> avoids that.</remarks>
    public IEnumerable<Row> Stream(string sql, object? parameters = null) =>
        IsPostgres ? ReadThroughCursor(sql, parameters) : Read(sql, parameters);

    /// <param name="table">On SQLite, <c>orleans.name</c> looks in the attached file.</param>
    public bool HasTable(string table)
    {
        if (IsPostgres)
        {
            return Scalar<bool>("SELECT to_regclass(@table) IS NOT NULL", new { table });
        }

        var (file, name) = table.Split('.') is [var first, var second] ? (first, second) : ("main", table);
        return Scalar<bool>(
            $"SELECT EXISTS (SELECT 1 FROM {file}.sqlite_schema WHERE name = @name COLLATE NOCASE)",
            new { name }
        );
    }

    /// <summary>Inserts any number of rows, which can come from a <see cref="Stream"/>.</summary>
    /// <param name="columns">The names, separated by commas, in the order of each row's values.</param>
    public void Insert(string table, string columns, IEnumerable<object?[]> rows)
    {
        if (connection is NpgsqlConnection postgres)
        {
            foreach (var page in rows.Chunk(PageSize))
            {
                PostgresCopy.Write(postgres, table, columns, page.Select(row => row.Select(ToColumnValue)));
            }

            return;
        }

        var names = SplitNames(columns).Select((_, index) => $"@p{index}").ToList();
        using var command = CreateCommand($"INSERT INTO {table} ({columns}) VALUES ({string.Join(", ", names)})", null);
        var parameters = names.ConvertAll(name => AddParameter(command, name, value: null));
        foreach (var row in rows)
        {
            foreach (var (index, parameter) in parameters.Index())
            {
                parameter.Value = ToColumnValue(row[index]);
            }

            command.ExecuteNonQuery();
        }
    }

    /// <summary>Updates any number of rows. The table changes only after the last row has been enumerated.</summary>
    /// <param name="keys">The columns that identify a row, separated by commas.</param>
    /// <param name="rows">Each has the values of the keys, followed by those of the columns.</param>
    public void Update(string table, string keys, string columns, IEnumerable<object?[]> rows)
    {
        var changes = $"changes_{++_lastName}";
        Execute($"CREATE TEMPORARY TABLE {changes} AS SELECT {keys}, {columns} FROM {table} WHERE FALSE");
        Insert(changes, $"{keys}, {columns}", rows);
        var assignments = string.Join(", ", SplitNames(columns).Select(name => $"{name} = c.{name}"));
        var matches = string.Join(" AND ", SplitNames(keys).Select(name => $"t.{name} = c.{name}"));
        Execute($"UPDATE {table} AS t SET {assignments} FROM {changes} c WHERE {matches}");

        // SQLite cannot drop a table while a query is open, and deletes this one with the connection.
        Execute(IsPostgres ? $"DROP TABLE {changes}" : $"DELETE FROM {changes}");
    }

    private static string[] SplitNames(string columns) => columns.Split(',', StringSplitOptions.TrimEntries);

    private IEnumerable<Row> ReadThroughCursor(string sql, object? parameters)
    {
        var cursor = $"rows_{++_lastName}";
        Execute($"DECLARE {cursor} NO SCROLL CURSOR FOR {sql}", parameters);
        while (Query($"FETCH {PageSize} FROM {cursor}") is { Count: > 0 } page)
        {
            foreach (var row in page)
            {
                yield return row;
            }
        }

        Execute($"CLOSE {cursor}");
    }

    private IEnumerable<Row> Read(string sql, object? parameters)
    {
        using var command = CreateCommand(sql, parameters);
        using var reader = command.ExecuteReader();
        var ordinals = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase);
        for (var i = 0; i < reader.FieldCount; i++)
        {
            ordinals[reader.GetName(i)] = i;
        }

        while (reader.Read())
        {
            var values = new object[reader.FieldCount];
#pragma warning disable RS0030 // Row gives the values their names.
            reader.GetValues(values);
#pragma warning restore RS0030
            yield return new(ordinals, values);
        }
    }

    private DbCommand CreateCommand(string sql, object? parameters)
    {
        var command = connection.CreateCommand();
        command.CommandText = Placeholders.Expand(sql, IsPostgres);
        command.CommandTimeout = 0;
        foreach (var property in parameters?.GetType().GetProperties() ?? [])
        {
            AddParameter(command, property.Name, property.GetValue(parameters));
        }

        return command;
    }

    private DbParameter AddParameter(DbCommand command, string name, object? value)
    {
        var parameter = command.CreateParameter();
        parameter.ParameterName = name;
        parameter.Value = ToColumnValue(value);
        command.Parameters.Add(parameter);
        return parameter;
    }

    private object ToColumnValue(object? value) =>
        value switch
        {
            null => DBNull.Value,
            Guid uuid when !IsPostgres => uuid.ToByteArray(bigEndian: true),
            DateTimeOffset time => time.UtcTicks - DateTimeOffset.UnixEpoch.Ticks,
            JsonNode json => json.ToText(),
            _ => value,
        };
}
