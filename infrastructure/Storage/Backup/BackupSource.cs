using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>Where an installation keeps its data, and what a backup needs to know about that data.</summary>
/// <remarks>It reads the database directly, because no store can do so before an upgrade.</remarks>
/// <param name="connectionString">The PostgreSQL connection string, or null for the embedded database.</param>
/// <param name="uploadFolder">The configured upload folder, or null for the default.</param>
public sealed class BackupSource(
    IReadOnlyList<ModuleSchema> modules,
    string dataPath,
    string? connectionString,
    string? uploadFolder
)
{
    /// <summary>The folder in which the <see cref="BackupWorkFolder"/> is created.</summary>
    public string WorkRoot
    {
        get => field ?? dataPath;
        init;
    }

    internal IReadOnlyList<ModuleSchema> Modules => modules;

    internal string DataPath => dataPath;

    internal string? ConnectionString => connectionString;

    internal UploadStorage? Uploads { get; } = UploadStorage.Find(modules);

    /// <summary>The upload folder, or null if uploads are stored in the database.</summary>
    internal string? UploadFolder { get; } =
        uploadFolder ?? (connectionString is null ? Path.Combine(dataPath, FolderFileStore.DefaultFolderName) : null);

    /// <summary>Returns the <see cref="InstallationIdentity.Mark"/>.</summary>
    internal string ReadInstallation() =>
        Read(InstallationIdentity.TryRead)?.Mark ?? throw new DatabaseDamagedException();

    /// <inheritdoc cref="ReplacedDatabase.HoldsRecords"/>
    internal bool HoldsRecords() => Read(database => database.HoldsRecords(modules));

    /// <summary>Returns a change marker, which stays the same while no process uses the database.</summary>
    internal string ReadRevision()
    {
        if (connectionString is not null)
        {
            return QueryPostgres<string>("SELECT concat(id, ' ', counter) FROM storage_generation");
        }

        // A file of one page holds no data. A killed upgrade can leave such a state file.
        var files = new DirectoryInfo(dataPath)
            .EnumerateFiles()
            .Where(file => file is { Extension: ".db" or ".db-wal", Length: > 4096 });
        return files.Max(file => file.LastWriteTimeUtc).ToString("O", CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// Returns whether Actors is running on the database, so that a backup will miss its next writes.
    /// </summary>
    internal bool IsInUse() =>
        connectionString is null
            ? SqliteDatabase.IsLocked(dataPath)
            : QueryPostgres<bool>(
                """
                SELECT EXISTS (SELECT 1 FROM pg_stat_activity WHERE datname = current_database()
                  AND application_name = current_setting('application_name') AND pid <> pg_backend_pid())
                """
            );

    /// <summary>Returns the size of the database and of the uploads, in bytes.</summary>
    internal long MeasureBytes()
    {
        var database = connectionString is null
            ? FolderFiles.Measure(dataPath, SqliteDatabase.FileNames)
            : QueryPostgres<long>("SELECT pg_database_size(current_database())");
        var uploads = UploadFolder is null ? 0 : FolderFiles.Measure(UploadFolder, FolderFiles.ListNames(UploadFolder));
        return database + uploads;
    }

    private T Read<T>(Func<ReplacedDatabase, T> read)
    {
        if (connectionString is null)
        {
            using var embedded = new ReplacedDatabase(dataPath);
            return read(embedded);
        }

        return UsePostgres(pool =>
        {
            using var database = new ReplacedDatabase(pool);
            return read(database);
        });
    }

    private T QueryPostgres<T>(string sql) =>
        UsePostgres(pool =>
        {
            using var connection = pool.OpenConnection();
            return connection.QuerySingle<T>(sql);
        });

    /// <summary>Keeps no connection, because an upgrade would take it for one of the older version.</summary>
    private T UsePostgres<T>(Func<NpgsqlDataSource, T> use)
    {
        try
        {
            using var pool = PostgresSnapshot.CreatePool(connectionString!);
            return use(pool);
        }
        catch (NpgsqlException exception)
        {
            throw PostgresFailure.ToIOException(exception);
        }
    }
}
