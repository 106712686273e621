using System.Buffers.Binary;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// Copies an embedded database and the uploads beside it into an empty shared one. A table is there wholly or not at all; what was
/// broken off can be repeated.
/// </summary>
internal static class PostgresMigration
{
    /// <summary>Where uploads lie in the data folder, unless a setting names another folder; that one stays where it is.</summary>
    internal const string FilesFolder = "files";
    private const long LockNumber = 1097823349;
    private const int CommandTimeoutSeconds = 3_600;

    /// <summary>The row in which the embedded database keeps its own id.</summary>
    private const string IdName = "storage-id";

    /// <summary>Has rows from the start, which are replaced.</summary>
    private const string Heads = "log_head";

    /// <summary>Tables that each database has for itself.</summary>
    private static readonly string[] s_own = ["schemaversions", "orleansquery", "probe"];

    /// <summary>Copies and verifies; returns when all is there.</summary>
    /// <param name="dataPath">The folder of the embedded database; no server may run on it.</param>
    /// <exception cref="InvalidDataException">It holds other data, or what was copied is not what was there.</exception>
    /// <exception cref="IOException">One of the two cannot be reached.</exception>
    public static async Task RunAsync(string dataPath, string connectionString, Action<string> report, CancellationToken cancellationToken)
    {
        if (!File.Exists(Path.Combine(dataPath, "actors.db")))
        {
            throw new InvalidDataException($"There is no embedded database in {dataPath} (setting Data:Path).");
        }

        using var folder = SqliteDatabase.Open(dataPath);
        using var own = new SqliteTables(folder.TablesConnection, new StorageHealth());
        var id = new Guid(await new SettingStore(own).GetOrCreateAsync(IdName, () => Guid.NewGuid().ToByteArray(), cancellationToken));
        using var source = new SqliteConnection(folder.TablesConnection);
        await source.OpenAsync(cancellationToken);
        await source.ExecuteAsync("ATTACH DATABASE @StateFile AS orleans", new { folder.StateFile });
        try
        {
            var options = new PostgresOptions { ConnectionString = connectionString, CommandTimeoutSeconds = CommandTimeoutSeconds };
            using var database = new PostgresDatabase(options);
            await using var target = await database.Grains.OpenConnectionAsync(cancellationToken);
            if (!await target.ExecuteScalarAsync<bool>($"SELECT pg_try_advisory_lock({LockNumber})"))
            {
                throw new InvalidDataException("Another process is copying into this database.");
            }

            var tables = Tables(source, target);
            var done = Done(target, id, tables);
            foreach (var table in tables)
            {
                cancellationToken.ThrowIfCancellationRequested();
                report(done.TryGetValue(table.Name, out var rows)
                    ? $"{table.Name}: {rows:N0} rows, copied before"
                    : $"{table.Name}: {Copy(source, target, table, id):N0} rows, verified");
            }

            using var there = new PostgresTables(database);
            var store = new TableFileStore(there, dataPath, TimeProvider.System);
            var (contents, before) = await CopyFilesAsync(Path.Combine(dataPath, FilesFolder), store, cancellationToken);
            report(contents == 0 ? $"files: {before:N0}, copied before" : $"files: {contents:N0}, verified");
        }
        catch (NpgsqlException failure)
        {
            throw PostgresFailure.ToIOException(failure);
        }
    }

    /// <summary>The tables that both databases have, in the order of their names.</summary>
    private static List<Table> Tables(SqliteConnection source, NpgsqlConnection target)
    {
        var there = source.Query<string>(
                "SELECT name FROM main.sqlite_schema WHERE type = 'table' UNION SELECT name FROM orleans.sqlite_schema WHERE type = 'table'")
            .Except(s_own, StringComparer.OrdinalIgnoreCase).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return [.. target.Query<(string Table, string Name, string Type)>(
                "SELECT table_name, column_name, data_type FROM information_schema.columns "
                + "WHERE table_schema = current_schema() ORDER BY table_name, ordinal_position")
            .GroupBy(column => column.Table, column => (column.Name, column.Type))
            .Where(table => there.Contains(table.Key))
            .Select(table => new Table(table.Key, [.. table]))];
    }

    /// <summary>The tables that were copied before, and how many rows they had.</summary>
    private static Dictionary<string, long> Done(NpgsqlConnection target, Guid source, List<Table> tables)
    {
        var copied = target.Query<(string Name, Guid Source, long Rows)>("SELECT name, source, rows FROM storage_migration").ToList();
        if (copied.Exists(table => table.Source != source))
        {
            throw new InvalidDataException("The database holds the copy of another embedded database.");
        }

        var done = copied.ToDictionary(table => table.Name, table => table.Rows, StringComparer.Ordinal);
        var full = tables.Find(table => !done.ContainsKey(table.Name) && table.Name != Heads
            && target.ExecuteScalar<bool>($"SELECT EXISTS (SELECT 1 FROM {table.Name})"));
        return full is null
            ? done
            : throw new InvalidDataException($"The database is not empty: its table {full.Name} holds rows that were not copied from here.");
    }

    private static long Copy(SqliteConnection source, NpgsqlConnection target, Table table, Guid id)
    {
        using var transaction = target.BeginTransaction();
        target.Execute($"SET LOCAL idle_in_transaction_session_timeout = 0; DELETE FROM {table.Name}");
        var sent = Send(source, target, table);
        var there = new RowHash();
        foreach (var row in table.Read(target, static (value, _) => value))
        {
            there.Add(row);
        }

        if (sent.Rows != there.Rows || sent.Sum != there.Sum)
        {
            throw new InvalidDataException(
                $"The copy of {table.Name} is not the same: {sent.Rows} rows with the sum {sent.Sum} were sent, {there.Rows} with the sum {there.Sum} are there. Nothing of it was kept.");
        }

        var identity = $"SELECT column_name FROM information_schema.columns WHERE table_name = '{table.Name}' AND is_identity = 'YES'";
        if (target.ExecuteScalar<string>(identity) is { } number)
        {
            // new rows get numbers after all that were given out: a new member must not inherit the quota and prints of a deleted one
            var last = source.ExecuteScalar<long>("SELECT coalesce(max(seq), 0) FROM sqlite_sequence WHERE name = @Name", new { table.Name });
            target.Execute($"SELECT setval(pg_get_serial_sequence('{table.Name}', '{number}'), {last + 1}, false)");
        }

        target.Execute(
            "INSERT INTO storage_migration (name, source, rows, hash) VALUES (@Name, @id, @Rows, @Sum)",
            new { table.Name, id, sent.Rows, sent.Sum });
        transaction.Commit();
        return sent.Rows;
    }

    private static RowHash Send(SqliteConnection source, NpgsqlConnection target, Table table)
    {
        var hash = new RowHash();
        using var import = target.BeginBinaryImport($"COPY {table.Name} ({table.ColumnList}) FROM STDIN (FORMAT binary)");
        foreach (var values in table.Read(source, Convert))
        {
            hash.Add(values);
            import.StartRow();
            for (var i = 0; i < values.Length; i++)
            {
                import.Write(values[i], table.Columns[i].Type);
            }
        }

        import.Complete();
        return hash;
    }

    /// <summary>A value of the embedded database as it is to be in the shared one, which keeps microseconds.</summary>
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
                var time = DateTime.Parse((string)value, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal);
                return time.AddTicks(-time.Ticks % TimeSpan.TicksPerMicrosecond);
            default:
                return value;
        }
    }

    /// <summary>Returns how many were copied and how many had been before.</summary>
    private static async Task<(int Copied, int Before)> CopyFilesAsync(string folder, TableFileStore store, CancellationToken cancellationToken)
    {
        var (copied, before) = (0, 0);
        foreach (var file in Directory.Exists(folder) ? new DirectoryInfo(folder).EnumerateFiles().Where(file => FolderFileStore.IsSafe(file.Name)) : [])
        {
            if (await store.OpenAsync(file.Name, cancellationToken) is { } known)
            {
                await known.DisposeAsync();
                before++;
                continue;
            }

            await using var content = file.OpenRead();
            await store.SaveAsync(file.Name, content, new DateTimeOffset(file.LastWriteTimeUtc), cancellationToken);
            content.Position = 0;
            await using var there = (await store.OpenAsync(file.Name, cancellationToken))!;
            var (sent, kept) = (await SHA256.HashDataAsync(content, cancellationToken), await SHA256.HashDataAsync(there, cancellationToken));
            if (!sent.AsSpan().SequenceEqual(kept))
            {
                await store.DeleteAsync(file.Name, CancellationToken.None);
                throw new InvalidDataException($"The copy of the file {file.Name} is not the same. It was not kept.");
            }

            copied++;
        }

        return (copied, before);
    }

    /// <param name="Columns">Its columns and their types, as PostgreSQL calls them.</param>
    private sealed record Table(string Name, IReadOnlyList<(string Name, string Type)> Columns)
    {
        public string ColumnList => string.Join(", ", Columns.Select(column => column.Name));

        /// <summary>The values of each row, good until the next is asked for.</summary>
        public IEnumerable<object?[]> Read(DbConnection connection, Func<object, string, object> convert)
        {
            using var rows = connection.ExecuteReader($"SELECT {ColumnList} FROM {Name}");
            var values = new object?[Columns.Count];
            while (rows.Read())
            {
                for (var i = 0; i < values.Length; i++)
                {
                    values[i] = rows.IsDBNull(i) ? null : convert(rows.GetValue(i), Columns[i].Type);
                }

                yield return values;
            }
        }
    }

    /// <summary>How many rows, and a sum of their hashes that does not depend on their order.</summary>
    private sealed class RowHash
    {
        private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        private UInt128 _sum;

        public long Rows { get; private set; }

        public string Sum => _sum.ToString("x32", CultureInfo.InvariantCulture);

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
                    _ => ('n', Encoding.ASCII.GetBytes($"{System.Convert.ToInt64(value, CultureInfo.InvariantCulture)}")),
                };
                // with its length, so that two values cannot be read as other two
                header[0] = (byte)kind;
                BinaryPrimitives.WriteInt32BigEndian(header[1..], bytes.Length);
                _hash.AppendData(header);
                _hash.AppendData(bytes);
            }

            _sum += BinaryPrimitives.ReadUInt128BigEndian(_hash.GetHashAndReset());
            Rows++;
        }
    }
}
