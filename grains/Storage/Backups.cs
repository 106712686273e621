using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Actors.Storage;

/// <summary>How backups are made.</summary>
internal sealed class BackupOptions : ISettings
{
    private const int MinLength = 12;

    public static string Section => "Backup";

    /// <summary>Encrypts new backups, and opens those that are restored. Default: none.</summary>
    public string? Passphrase { get; set; }

    public IEnumerable<string> Problems() =>
        Passphrase is { Length: < MinLength } ? [$"Backup:Passphrase must have {MinLength} characters or more."] : [];
}

/// <summary>What a backup holds.</summary>
/// <param name="MissingUploads">How many more files wait to be printed than there are uploads.</param>
internal sealed record BackupContents(DateTimeOffset MadeAt, long Rows, long Uploads, long MissingUploads);

/// <summary>
/// Backs an installation up while it serves, and restores it. A backup is a data folder, whichever database it was made of, so
/// that it restores into either, and a newer program brings it to its schema like any other folder.
/// </summary>
/// <param name="connectionString">Of PostgreSQL; null for the embedded database.</param>
/// <param name="uploadFolder">The folder that the settings name for uploads, or null.</param>
internal sealed class Backups(
    string dataPath,
    string? connectionString,
    string? uploadFolder,
    string? passphrase,
    TimeProvider time
)
{
    private const string Https = "https";
    private const string NotEmpty = "holds data already. Restore into an empty one, or add --replace.";
    private const int StatementSeconds = 3_600;
    private const int SnapshotAttempts = 100_000;

    private readonly string _work = Path.Combine(dataPath, "backup.work");

    /// <summary>Null where uploads are rows.</summary>
    private readonly string? _uploads = uploadFolder
        ?? (connectionString is null ? Path.Combine(dataPath, FolderFileStore.DefaultName) : null);

    /// <summary>Whether an unencrypted backup is restored although there is a passphrase.</summary>
    public bool AllowUnencrypted { get; init; }

    private string WorkUploads => Path.Combine(_work, FolderFileStore.DefaultName);

    /// <summary>Writes all that was stored at one moment. No writer waits for it.</summary>
    /// <exception cref="InvalidDataException">There is nothing to back up, or it is damaged, or of another version.</exception>
    public Task<BackupContents> WriteAsync(Stream output, CancellationToken cancellationToken) =>
        WorkAsync(async () =>
        {
            var madeAt = time.GetUtcNow();
            if (connectionString is null)
            {
                CopyEmbedded();
            }
            else
            {
                CopyShared(cancellationToken);
            }

            // after the rows, since an upload is stored before the row that names it
            CopyFiles(_uploads, WorkUploads);
            CopyFiles(Path.Combine(dataPath, Https), Path.Combine(_work, Https));
            BackupContents contents;
            using (var copy = OpenWork())
            {
                // restored, these processes would be reported as silent, and sessions that were ended would open again
                await copy.ExecuteAsync("DELETE FROM cluster_process; DELETE FROM console_session");
                contents = await copy.ExecuteScalarAsync<string>("PRAGMA quick_check(1)") is "ok"
                    ? Count(copy, madeAt)
                    : throw new InvalidDataException(
                        "The database file is damaged: no backup was made. Restore the last one."
                    );
            }

            BackupArchive.Write(_work, madeAt, output, passphrase, cancellationToken);
            return contents;
        });

    /// <summary>Restores all or nothing, and compares what it wrote. No server may run.</summary>
    /// <param name="replace">Whether data that are there may go. Those of a folder are moved into <c>replaced-…</c> inside it.</param>
    /// <exception cref="InvalidDataException">The backup cannot be used, or the place is not empty.</exception>
    /// <exception cref="IOException">A server runs, or the place cannot be written to.</exception>
    public Task<BackupContents> RestoreAsync(Stream input, bool replace, CancellationToken cancellationToken) =>
        WorkAsync(async () =>
        {
            using var serving = connectionString is null ? SqliteDatabase.Lock(dataPath) : null;
            var marker = Path.Combine(dataPath, SqliteDatabase.RestoringName);
            if (
                serving is not null
                && !replace
                && !File.Exists(marker)
                && SqliteDatabase.FileNames.Any(name => File.Exists(Path.Combine(dataPath, name)))
            )
            {
                throw new InvalidDataException($"The data folder {dataPath} {NotEmpty}");
            }

            var manifest = BackupArchive.Read(input, passphrase, AllowUnencrypted, _work, cancellationToken);
            using (var unpacked = SqliteDatabase.Open(_work, exclusive: false))
            {
                using var tables = new SqliteTables(unpacked.TablesConnection, new StorageHealth());
                await ConvertUploadsAsync(tables, cancellationToken);
            }

            BackupContents contents;
            using (var copy = OpenWork())
            {
                contents = Count(copy, manifest.MadeAt);
                if (_uploads is not null)
                {
                    // first, since their disk may be another and full; without their rows they disturb nothing
                    await MoveAsync(WorkUploads, _uploads, NamesIn(WorkUploads));
                }

                if (connectionString is not null)
                {
                    FillShared(copy, replace, cancellationToken);
                }
            }

            var aside = Path.Combine(dataPath, $"replaced-{time.GetUtcNow():yyyyMMdd-HHmmss-fff}");
            if (connectionString is null)
            {
                // two files cannot be renamed at once: until the marker is gone, no server starts
                OwnerFile.Write(marker, "");
                FileFlush.Folder(dataPath);
                await MoveAsync(dataPath, aside, SqliteDatabase.FileNames);
                await MoveAsync(_work, dataPath, SqliteDatabase.FileNames);
            }

            var keys = NamesIn(Path.Combine(_work, Https));
            await MoveAsync(Path.Combine(dataPath, Https), Path.Combine(aside, Https), keys);
            await MoveAsync(Path.Combine(_work, Https), Path.Combine(dataPath, Https), keys);
            File.Delete(marker);
            FileFlush.Folder(dataPath);
            return contents;
        });

    private static List<string> NamesIn(string? folder) =>
        Directory.Exists(folder)
            ? [.. new DirectoryInfo(folder).EnumerateFiles().Select(file => file.Name).Where(FolderFileStore.IsSafe)]
            : [];

    private static void CopyFiles(string? from, string to)
    {
        foreach (var name in NamesIn(from))
        {
            try
            {
                File.Copy(Path.Combine(from!, name), Path.Combine(OwnerFile.MakeFolder(to), name));
            }
            catch (FileNotFoundException)
            {
                // its time was over
            }
        }
    }

    /// <summary>Moves those files that exist, durably, and reads them back: to another disk a move is a copy.</summary>
    private static async Task MoveAsync(string from, string to, IEnumerable<string> names)
    {
        foreach (var name in names.Where(name => File.Exists(Path.Combine(from, name))))
        {
            var (source, target) = (Path.Combine(from, name), Path.Combine(OwnerFile.MakeFolder(to), name));
            var hash = BackupArchive.Hash(source);
            if (File.Exists(target) && BackupArchive.Hash(target) == hash)
            {
                continue;
            }

            File.Move(source, target, overwrite: true);
            await FileFlush.FileAsync(target);
            if (BackupArchive.Hash(target) != hash)
            {
                throw new IOException($"{target} is not what was written: the disk is faulty.");
            }
        }

        if (Directory.Exists(to))
        {
            FileFlush.Folder(to);
        }
    }

    private static SqliteConnection Open(string folder, string name, SqliteOpenMode mode = SqliteOpenMode.ReadWrite)
    {
        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = Path.Combine(folder, name),
                Mode = mode,
                Pooling = false,
            }.ToString()
        );
        connection.Open();
        return connection;
    }

    /// <summary>Another version's tables are not known here, and opening them as usual would upgrade them under the running server.</summary>
    private static void CheckVersion(DbConnection connection)
    {
        if (!Schema.IsCurrent(connection))
        {
            throw new InvalidDataException(
                "The database was written by another version of this program. Make the backup with that version."
            );
        }
    }

    /// <summary>The work folder holds the signing keys in the clear, so it lies in the data folder; what a killed run left is removed.</summary>
    private async Task<BackupContents> WorkAsync(Func<Task<BackupContents>> work)
    {
        using var turn = OwnerFile.TryLock(Path.Combine(OwnerFile.MakeFolder(dataPath), "backup.lock"))
            ?? throw new IOException($"Another backup or restore is under way in {dataPath}.");
        Directory.Delete(OwnerFile.MakeFolder(_work), recursive: true);
        OwnerFile.MakeFolder(_work);
        try
        {
            return await work();
        }
        catch (SqliteException failure)
        {
            throw new IOException(
                $"A database in {dataPath} is damaged, or there is no room for its copy ({failure.Message.TrimEnd('.')}).",
                failure
            );
        }
        catch (NpgsqlException failure)
        {
            throw PostgresFailure.ToIOException(failure);
        }
        finally
        {
            Directory.Delete(_work, recursive: true);
        }
    }

    /// <summary>Both files as one database.</summary>
    private SqliteConnection OpenWork()
    {
        var connection = Open(_work, SqliteDatabase.TablesName);
        connection.Execute(
            "ATTACH DATABASE @file AS orleans",
            new { file = Path.Combine(_work, SqliteDatabase.StateName) }
        );
        return connection;
    }

    private BackupContents Count(SqliteConnection copy, DateTimeOffset madeAt)
    {
        var rows = TableCopy
            .NamesIn(copy)
            .Where(table => table is not ("print_content" or "print_chunk"))
            .Sum(table => copy.ExecuteScalar<long>($"SELECT count(*) FROM {table}"));
        var uploads = copy.ExecuteScalar<long>("SELECT count(*) FROM print_content") + NamesIn(WorkUploads).Count;
        var waiting = copy.ExecuteScalar<long>(
            "SELECT count(*) FROM print_file WHERE expires_at > @at",
            new { at = ColumnTypes.Number(madeAt) }
        );
        return new(madeAt, rows, uploads, Math.Max(0, waiting - uploads));
    }

    private void CopyEmbedded()
    {
        SqliteDatabase.ThrowIfHalfRestored(dataPath);
        if (!File.Exists(Path.Combine(dataPath, SqliteDatabase.TablesName)))
        {
            throw new InvalidDataException(
                $"There is no database in {dataPath}. Give this command the server's Data:Path or ConnectionStrings:Actors."
            );
        }

        using var tables = Open(dataPath, SqliteDatabase.TablesName);
        using var state = Open(dataPath, SqliteDatabase.StateName);
        using var watcher = Open(dataPath, SqliteDatabase.StateName);
        CheckVersion(tables);
        // an emptied file passes every check of SQLite's own
        state.ExecuteScalar("SELECT 1 FROM grain_state LIMIT 1");

        // Each file keeps the moment of its first read. They are one moment when nothing was committed to the first in between.
        const string BeginReading = "BEGIN; SELECT count(*) FROM sqlite_schema";
        for (var attempt = 1; ; attempt++)
        {
            var version = watcher.ExecuteScalar<long>("PRAGMA data_version");
            state.ExecuteScalar(BeginReading);
            tables.ExecuteScalar(BeginReading);
            if (watcher.ExecuteScalar<long>("PRAGMA data_version") == version)
            {
                break;
            }

            state.Execute("ROLLBACK");
            tables.Execute("ROLLBACK");
            if (attempt == SnapshotAttempts)
            {
                throw new IOException("The server writes without any pause: no backup was made. Try again.");
            }
        }

        foreach (
            var (source, name) in (ReadOnlySpan<(SqliteConnection, string)>)
                [(state, SqliteDatabase.StateName), (tables, SqliteDatabase.TablesName)]
        )
        {
            using var copy = Open(_work, name, SqliteOpenMode.ReadWriteCreate);
            source.BackupDatabase(copy);
        }
    }

    private void CopyShared(CancellationToken cancellationToken)
    {
        using var guard = new GenerationGuard();
        using var source = PostgresSetup.Build(
            new PostgresOptions { ConnectionString = connectionString!, CommandTimeoutSeconds = StatementSeconds },
            guard
        );
        using var shared = source.OpenConnection();
        shared.Execute("SET lock_timeout = 0; SET idle_in_transaction_session_timeout = 0; RESET enable_seqscan");
        using var snapshot = shared.BeginTransaction(IsolationLevel.RepeatableRead);
        if (shared.ExecuteScalar<bool>("SELECT to_regclass('schemaversions') IS NULL"))
        {
            throw new InvalidDataException("The database of ConnectionStrings:Actors holds no data of Actors.");
        }

        CheckVersion(shared);
        SqliteDatabase.Open(_work, exclusive: false).Dispose();
        using var copy = OpenWork();
        new TableCopy(copy, shared).ToEmbedded(cancellationToken);
    }

    private void FillShared(SqliteConnection copy, bool replace, CancellationToken cancellationToken)
    {
        // under a name of its own, so that the connections of silos and servers can be told from it
        var settings = PostgresSetup.Parse(connectionString!)!;
        var served = settings.ApplicationName ?? PostgresSetup.ApplicationName;
        settings.ApplicationName = $"restore by {served}";
        using var source = PostgresSetup.Open(
            new PostgresOptions
            {
                ConnectionString = settings.ConnectionString,
                CommandTimeoutSeconds = StatementSeconds,
            }
        );
        using var shared = source.OpenConnection();
        shared.Execute("SET lock_timeout = 0; SET idle_in_transaction_session_timeout = 0; RESET enable_seqscan");
        using var transaction = shared.BeginTransaction();
        shared.Execute("LOCK storage_generation");
        var others = shared.ExecuteScalar<long>(
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND application_name = @served",
            new { served }
        );
        if (others > 0)
        {
            throw new IOException(
                $"Silos or servers still use the database ({others} connections). Stop all of them first."
            );
        }

        var tables = new TableCopy(copy, shared);
        if (!replace && !tables.IsSharedEmpty())
        {
            throw new InvalidDataException($"The database {NotEmpty}");
        }

        tables.ToShared(cancellationToken);
        // a process that was cut off meanwhile ends when it finds another id
        shared.Execute("UPDATE storage_generation SET id = gen_random_uuid()");
        transaction.Commit();
    }

    /// <summary>Uploads are files or rows, as the installation had them; here they become what this one has.</summary>
    private async Task ConvertUploadsAsync(Tables tables, CancellationToken cancellationToken)
    {
        var rows = new TableFileStore(tables, _work, time);
        var uploads = _uploads is null
            ?
            [
                .. NamesIn(WorkUploads)
                    .Select(name =>
                        (
                            Name: name,
                            SavedAt: new DateTimeOffset(File.GetLastWriteTimeUtc(Path.Combine(WorkUploads, name)))
                        )
                    ),
            ]
            : await tables.ListAsync(
                "SELECT name, saved_at FROM print_content",
                parameters: null,
                row => (Name: row.GetString(0), SavedAt: row.Time(1)),
                cancellationToken
            );
        foreach (var (name, savedAt) in uploads.Where(upload => FolderFileStore.IsSafe(upload.Name)))
        {
            var path = Path.Combine(OwnerFile.MakeFolder(WorkUploads), name);
            await using (var file = OwnerFile.Open(path, FileShare.None))
            {
                await using var content = _uploads is null ? null : await rows.OpenAsync(name, cancellationToken);
                await (
                    content?.CopyToAsync(file, cancellationToken)
                    ?? rows.SaveAsync(name, file, savedAt, cancellationToken)
                );
            }

            await using var stored = (await rows.OpenAsync(name, cancellationToken))!;
            if (
                Convert.ToHexStringLower(await SHA256.HashDataAsync(stored, cancellationToken))
                != BackupArchive.Hash(path)
            )
            {
                throw new InvalidDataException($"The copy of the upload {name} differs. Nothing was restored.");
            }

            if (_uploads is null)
            {
                File.Delete(path);
            }
            else
            {
                File.SetLastWriteTimeUtc(path, savedAt.UtcDateTime);
            }
        }

        if (_uploads is not null)
        {
            await tables.WriteAsync(
                "DELETE FROM print_content; DELETE FROM print_chunk",
                parameters: null,
                cancellationToken
            );
        }
    }
}
