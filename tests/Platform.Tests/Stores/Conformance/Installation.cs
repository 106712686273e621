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

    /// <summary>Makes a SQLite database look like one of the last release.</summary>
    public void WriteOlderJournal()
    {
        using var connection = ConnectToSqlite();
        connection.Execute(
            """
            DELETE FROM main.schemaversions;
            DROP INDEX print_import_change_confirmed;
            DROP TABLE audit_subject;
            DROP INDEX audit_event_actor;
            CREATE INDEX audit_event_member ON audit_event (id) WHERE substr(about, 1, 7) = 'member ';
            DROP TABLE push_series;
            DROP INDEX push_message_due;
            DROP TABLE tally_series;
            DROP TABLE tally_tick;
            DROP INDEX tally_session_series;
            DROP INDEX tally_sign_up_unpublished;
            DROP INDEX tally_certificate_ticket;
            DROP INDEX tally_certificate_identity;
            DROP INDEX tally_certificate_no_recipient;
            DROP INDEX tally_attendee_reference;
            CREATE TABLE tally_replacement (certificate blob NOT NULL PRIMARY KEY, replacement blob, last_held blob);
            WITH chain AS (
              SELECT certificate, ordinal, coalesce(ticket_id, certificate) AS ticket,
                coalesce(holder_id, certificate) AS holder FROM tally_certificate),
            link AS (
              SELECT certificate, first_value(certificate) OVER (PARTITION BY ticket ORDER BY ordinal DESC) AS newest,
                first_value(certificate) OVER (PARTITION BY holder ORDER BY ordinal DESC) AS last_held FROM chain)
            INSERT INTO tally_replacement
            SELECT certificate, newest, nullif(last_held, newest) FROM link WHERE certificate <> newest
            """
        );
        DropAddedColumns(connection);
        connection.Execute(
            "INSERT INTO main.schemaversions (scriptname, applied) VALUES (@name, datetime())",
            Enumerable
                .Range(1, LastReleaseJournal.StepCount)
                .Select(number => new { name = $"tables/platform-{number:000}-step.sql" })
        );
    }

    /// <summary>Finds the columns in the scripts, so that a new one needs no line here.</summary>
    private static void DropAddedColumns(SqliteConnection connection)
    {
        var scripts = SiloModules
            .All.GetSchemas()
            .Select(schema => schema.Assembly)
            .Append(typeof(Tables).Assembly)
            .Distinct()
            .SelectMany(assembly =>
                assembly
                    .GetManifestResourceNames()
                    .Where(name => name.StartsWith("schema/", StringComparison.Ordinal))
                    .Select(assembly.GetManifestResourceStream)
            );
        foreach (var script in scripts)
        {
            using var reader = new StreamReader(script!);
            foreach (var line in reader.ReadToEnd().Split('\n'))
            {
                if (
                    line.TrimEnd().Split(' ') is ["ALTER", "TABLE", var table, "ADD", "COLUMN", var column, ..]
                    && connection.ExecuteScalar<bool>(
                        "SELECT count(*) FROM pragma_table_info(@table) WHERE name = @column",
                        new { table, column }
                    )
                )
                {
                    connection.Execute($"ALTER TABLE {table} DROP COLUMN {column}");
                }
            }
        }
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
        await CreateBackupService(passphrase).WriteAsync(output, Cancellation);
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

    internal Task<BackupSummary> RestoreAsync(byte[] backup, bool replace = false, string? passphrase = null) =>
        CreateBackupService(passphrase).RestoreAsync(new MemoryStream(backup), replace, Cancellation);

    private BackupService CreateBackupService(string? passphrase) =>
        new(SiloModules.All.GetSchemas(), Folder, Database, uploadFolder: null, passphrase, Time)
        {
            Secrets = Secrets,
            AdditionalErasures = Erasures,
            DefaultPeriods = DefaultPeriods,
            IsPlannedMove = IsPlannedMove,
            ReplacesOtherInstallation = ReplacesOtherInstallation,
            KeyDerivationCost = KeyDerivationCost,
        };
}
