using Actors.Migrations;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Platform.Tests.Stores;

/// <summary>A data folder and its database, used as the source of a backup or the target of a restore.</summary>
/// <param name="Database">The PostgreSQL connection string, or null for SQLite.</param>
public sealed record Installation(string Folder, string? Database)
{
    /// <summary>A cheap key derivation for encrypted backups. The production cost takes half a second.</summary>
    public const int KeyDerivationCost = 0x10;

    public SecretsOptions Secrets { get; init; } = new();

    public IReadOnlyList<KnownErasure> Erasures { get; init; } = [];

    public bool IsPlannedMove { get; init; }

    public bool ReplacesOtherInstallation { get; init; }

    public TimeProvider Time { get; init; } = TimeProvider.System;

    public Dictionary<string, TimeSpan> DefaultPeriods { get; } = new(StringComparer.Ordinal);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ServiceProvider OpenStorageServices()
    {
        if (Database is null && !SqliteDataFolder.HasDatabase(Folder))
        {
            TestStorage.CopyEmptyDatabase(Folder);
        }

        var services = new ServiceCollection().AddSingleton<TimeProvider>(new FakeTimeProvider(BackupSample.Now));
        var storage = Database is null
            ? services.AddSqliteStorage(Folder)
            : services.AddPostgresStorage(Database, Folder);
        return storage
            .AddStores(SiloModules.All)
            .AddSingleton(Secrets)
            .ApplySecretsKeyAtStartup()
            .BuildServiceProvider();
    }

    /// <summary>
    /// Opens a connection that can query both SQLite files. The grain state file is attached as <c>orleans</c>.
    /// </summary>
    public SqliteConnection ConnectToSqlite()
    {
        var settings = new SqliteConnectionStringBuilder
        {
            DataSource = Path.Combine(Folder, SqliteDatabase.TablesFileName),
            Pooling = false,
        };
        var connection = new SqliteConnection(settings.ConnectionString);
        connection.Open();
        connection.Execute(
            "ATTACH @file AS orleans",
            new { file = Path.Combine(Folder, SqliteDatabase.StateFileName) }
        );
        return connection;
    }

    /// <summary>Gives a SQLite database the tables of an earlier format.</summary>
    /// <remarks>It moves the rows into new tables, so that a later step needs no line here.</remarks>
    public void WriteOlderFormat()
    {
        using var connection = ConnectToSqlite();
        const string ListTablesSql = """
            SELECT schema || '.' || name FROM pragma_table_list
            WHERE schema <> 'temp' AND type = 'table' AND name NOT LIKE 'sqlite%' AND name <> 'SchemaVersions'
            """;
        using var transaction = connection.BeginTransaction();
        var newerTables = connection.Query<string>(ListTablesSql).ToList();
        foreach (var table in newerTables)
        {
            connection.Execute($"CREATE TEMP TABLE \"newer {table}\" AS SELECT * FROM {table}; DROP TABLE {table}");
        }

        StoredFormat.Before("2.3/").CreateTables(connection, new UpgradeHost(SecretCipher.None, null, Time));
        foreach (var table in connection.Query<string>(ListTablesSql).Intersect(newerTables, StringComparer.Ordinal))
        {
            var columns = connection.QuerySingle<string>(
                """
                SELECT group_concat(name) FROM pragma_table_info(@name)
                WHERE name IN (SELECT name FROM pragma_table_info('newer ' || @table))
                """,
                new { table, name = table.Split('.')[1] }
            );
            connection.Execute(
                $"DELETE FROM {table}; INSERT INTO {table} ({columns}) SELECT {columns} FROM \"newer {table}\""
            );
        }

        transaction.Commit();
    }

    /// <summary>Overwrites the root page of a SQLite table with zeros. No process may be using the database.</summary>
    public void ZeroFirstPageOf(string table, string fileName = SqliteDatabase.TablesFileName)
    {
        var path = Path.Combine(Folder, fileName);
        long page;
        int size;
        using (var connection = SqliteDatabase.Connect(path))
        {
            page = connection.QuerySingle<long>(
                "SELECT rootpage FROM sqlite_schema WHERE name = @table",
                new { table }
            );
            size = connection.ExecuteScalar<int>("PRAGMA page_size");
            connection.Execute("PRAGMA wal_checkpoint(TRUNCATE)");
        }

        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write);
        RandomAccess.Write(file, new byte[size], (page - 1) * size);
    }

    public async Task<byte[]> BackUpAsync(string? passphrase = null)
    {
        using var output = new MemoryStream();
        var writer = new BackupWriter(CreateSource(), passphrase, Secrets, Time)
        {
            KeyDerivationCost = KeyDerivationCost,
        };
        await writer.WriteAsync(output, Cancellation);
        return output.ToArray();
    }

    /// <summary>
    /// Asserts that the data folder contains nothing but lock files, as it must after a refused restore.
    /// </summary>
    public void AssertFolderIsEmpty() =>
        Assert.Equal(
            ["actors.lock", "backup.lock"],
            Directory.GetFileSystemEntries(Folder).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );

    internal Task<BackupSummary> RestoreAsync(byte[] backup, bool replace = false, string? passphrase = null)
    {
        var options = new RestoreOptions
        {
            Secrets = Secrets,
            AdditionalErasures = Erasures,
            DefaultPeriods = DefaultPeriods,
            IsPlannedMove = IsPlannedMove,
            ReplacesOtherInstallation = ReplacesOtherInstallation,
        };
        var restorer = new BackupRestorer(CreateSource(), passphrase, options, Time);
        return restorer.RestoreAsync(new MemoryStream(backup), replace, Cancellation);
    }

    private BackupSource CreateSource() => new(SiloModules.All.GetSchemas(), Folder, Database, uploadFolder: null);
}
