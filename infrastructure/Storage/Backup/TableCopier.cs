using System.Buffers.Binary;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Actors.Storage;

/// <summary>Copies all tables between SQLite and PostgreSQL, and verifies each table by reading it back.</summary>
/// <param name="sqlite">The SQLite tables database, with the state database attached as <c>orleans</c>.</param>
/// <param name="postgres">A PostgreSQL connection with the same schema version and an open transaction.</param>
internal sealed class TableCopier(SqliteConnection sqlite, NpgsqlConnection postgres)
{
    /// <summary>
    /// The table of log position counters. Unlike the other copied tables, it already has rows in a new database.
    /// </summary>
    private const string LogHeadTable = "log_head";

    /// <summary>Internal tables that are specific to each database and are not copied.</summary>
    private static readonly string[] s_internalTables =
    [
        "schemaversions",
        "orleansquery",
        "probe",
        "sqlite_sequence",
        "sqlite_stat1",
        "sqlite_stat4",
    ];

    private readonly List<Table> _tables =
    [
        .. postgres
            .Query<ColumnRow>(
                "SELECT table_name AS TableName, column_name AS Name, data_type AS Type, "
                    + "is_identity = 'YES' AS IsIdentity FROM information_schema.columns "
                    + "WHERE table_schema = current_schema() AND table_name = ANY(@names) "
                    + "ORDER BY table_name, ordinal_position",
                new { names = GetTableNames(sqlite) }
            )
            .GroupBy(column => column.TableName)
            .Select(table => new Table(
                table.Key,
                [.. table.Select(column => (column.Name, column.Type))],
                table.FirstOrDefault(column => column.IsIdentity)?.Name
            )),
    ];

    /// <summary>Returns the names of the tables to copy.</summary>
    public static string[] GetTableNames(SqliteConnection sqlite) =>
        [
            .. sqlite
                .Query<string>(
                    "SELECT lower(name) FROM main.sqlite_schema WHERE type = 'table' "
                        + "UNION SELECT lower(name) FROM orleans.sqlite_schema WHERE type = 'table'"
                )
                .Except(s_internalTables, StringComparer.Ordinal),
        ];

    /// <summary>Returns whether the database has no data. An unused database can have had a failover.</summary>
    public bool IsPostgresEmpty() =>
        _tables.TrueForAll(table =>
            table.Name is LogHeadTable or EpochStore.TableName
            || !postgres.ExecuteScalar<bool>($"SELECT EXISTS (SELECT 1 FROM {table.Name})")
        );

    /// <summary>Replaces the rows in PostgreSQL with the rows from SQLite.</summary>
    /// <exception cref="InvalidDataException">The rows read back differ from the rows written.</exception>
    public void CopyToPostgres(CancellationToken cancellationToken)
    {
        foreach (var table in _tables)
        {
            postgres.Execute($"TRUNCATE {table.Name}");
            using var sent = new RowHash();
            using (
                var import = postgres.BeginBinaryImport(
                    $"COPY {table.Name} ({table.ColumnList}) FROM STDIN (FORMAT binary)"
                )
            )
            {
                foreach (var values in table.Read(sqlite, cancellationToken))
                {
                    sent.Add(values);
                    import.StartRow();
                    for (var i = 0; i < values.Length; i++)
                    {
                        import.Write(values[i], table.Columns[i].Type);
                    }
                }

                import.Complete();
            }

            Verify(table, sent, postgres, cancellationToken);
            if (table.Identity is not null)
            {
                // Advance the identity sequence past every id that was ever used. Otherwise a new member could get a
                // deleted member's id, and inherit that member's quota and prints. Never lower the sequence, because a
                // rollback would not undo that if the restore fails.
                var last = sqlite.ExecuteScalar<long>(
                    "SELECT coalesce(max(seq), 0) FROM sqlite_sequence WHERE name = @Name",
                    new { table.Name }
                );
                postgres.Execute(
                    $"SELECT setval('{GetSequenceName(table)}', {Math.Max(last, GetLastSequenceValue(table)) + 1}, false)"
                );
            }

            postgres.Execute($"ANALYZE {table.Name}");
        }
    }

    /// <summary>Replaces the rows in SQLite with the rows from PostgreSQL.</summary>
    /// <exception cref="InvalidDataException">The rows read back differ from the rows written.</exception>
    public void CopyToSqlite(CancellationToken cancellationToken)
    {
        using var transaction = sqlite.BeginTransaction();
        foreach (var table in _tables)
        {
            sqlite.Execute($"DELETE FROM {table.Name}");
            using var sent = new RowHash();
            using var insert = sqlite.CreateCommand();
            var parameters = table
                .Columns.Select((_, i) => insert.Parameters.AddWithValue($"@p{i}", DBNull.Value))
                .ToList();
            var placeholders = string.Join(", ", parameters.Select(parameter => parameter.ParameterName));
            insert.CommandText = $"INSERT INTO {table.Name} ({table.ColumnList}) VALUES ({placeholders})";
            foreach (var values in table.Read(postgres, cancellationToken))
            {
                sent.Add(values);
                for (var i = 0; i < values.Length; i++)
                {
                    parameters[i].Value = values[i] is Guid uuid
                        ? uuid.ToByteArray(bigEndian: true)
                        : values[i] ?? DBNull.Value;
                }

                insert.ExecuteNonQuery();
            }

            Verify(table, sent, sqlite, cancellationToken);
            if (table.Identity is not null)
            {
                sqlite.Execute(
                    "DELETE FROM sqlite_sequence WHERE name = @Name; INSERT INTO sqlite_sequence VALUES (@Name, @last)",
                    new { table.Name, last = GetLastSequenceValue(table) }
                );
            }
        }

        // The embedded database has one counter for all partitions.
        sqlite.Execute(PartitionedLog.JoinSql);
        transaction.Commit();
    }

    private static void Verify(Table table, RowHash sent, DbConnection target, CancellationToken cancellationToken)
    {
        using var readBack = new RowHash();
        foreach (var row in table.Read(target, cancellationToken))
        {
            readBack.Add(row);
        }

        if (sent.RowCount != readBack.RowCount || sent.Checksum != readBack.Checksum)
        {
            throw new InvalidDataException(
                $"The copy of the table {table.Name} differs from the source: {sent.RowCount} rows were written and "
                    + $"{readBack.RowCount} were read back. The copy was rolled back."
            );
        }
    }

    private string GetSequenceName(Table table) =>
        postgres.ExecuteScalar<string>(
            "SELECT pg_get_serial_sequence(@Name, @Identity)",
            new { table.Name, table.Identity }
        )!;

    private long GetLastSequenceValue(Table table) =>
        postgres.ExecuteScalar<long>(
            $"SELECT last_value - CASE WHEN is_called THEN 0 ELSE 1 END FROM {GetSequenceName(table)}"
        );

    /// <summary>Converts a SQLite value to the given PostgreSQL type. Times are truncated to microseconds.</summary>
    private static object Convert(object value, string type)
    {
        switch (type)
        {
            case "boolean":
                return (long)value != 0;
            case "smallint":
                return (short)(long)value;
            case "integer":
                return (int)(long)value;
            case "uuid":
                return new Guid((byte[])value, bigEndian: true);
            case "timestamp with time zone":
                var time = DateTime.Parse(
                    (string)value,
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal
                );
                return time.AddTicks(-time.Ticks % TimeSpan.TicksPerMicrosecond);
            default:
                return value;
        }
    }

    private sealed record ColumnRow(string TableName, string Name, string Type, bool IsIdentity);

    /// <summary>The structure of a table to copy.</summary>
    /// <param name="Columns">The column names and their PostgreSQL types.</param>
    /// <param name="Identity">The name of the identity column, or null if there is none.</param>
    private sealed record Table(string Name, IReadOnlyList<(string Name, string Type)> Columns, string? Identity)
    {
        public string ColumnList => string.Join(", ", Columns.Select(column => column.Name));

        /// <summary>Reads all rows, converted to PostgreSQL types. The same array is reused for every row.</summary>
        public IEnumerable<object?[]> Read(DbConnection connection, CancellationToken cancellationToken)
        {
            using var rows = connection.ExecuteReader($"SELECT {ColumnList} FROM {Name}");
            var values = new object?[Columns.Count];
            while (rows.Read())
            {
                cancellationToken.ThrowIfCancellationRequested();
                for (var i = 0; i < values.Length; i++)
                {
#pragma warning disable RS0030 // The copy handles any table, and selects the columns in the order of this loop.
                    if (rows.IsDBNull(i))
                    {
                        values[i] = null;
                        continue;
                    }

                    var value = rows.GetValue(i);
#pragma warning restore RS0030
                    values[i] = connection is SqliteConnection ? Convert(value, Columns[i].Type) : value;
                }

                yield return values;
            }
        }
    }

    /// <summary>A row count and an order-independent checksum of the rows.</summary>
    private sealed class RowHash : IDisposable
    {
        private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

        public long RowCount { get; private set; }

        public UInt128 Checksum { get; private set; }

        public void Dispose() => _hash.Dispose();

        public void Add(object?[] row)
        {
            Span<byte> header = stackalloc byte[5];
            foreach (var value in row)
            {
                var (kind, bytes) = value switch
                {
                    null => ('0', []),
                    string text => ('t', Encoding.UTF8.GetBytes(text)),
                    byte[] content => ('b', content),
                    Guid uuid => ('u', uuid.ToByteArray(bigEndian: true)),
                    DateTime time => ('d', BitConverter.GetBytes(time.Ticks)),
                    _ => (
                        'n',
                        Encoding.ASCII.GetBytes($"{System.Convert.ToInt64(value, CultureInfo.InvariantCulture)}")
                    ),
                };
                // Prefix each value with its type and length, so that the boundaries between values are unambiguous.
                header[0] = (byte)kind;
                BinaryPrimitives.WriteInt32BigEndian(header[1..], bytes.Length);
                _hash.AppendData(header);
                _hash.AppendData(bytes);
            }

            Checksum += BinaryPrimitives.ReadUInt128BigEndian(_hash.GetHashAndReset());
            RowCount++;
        }
    }
}
