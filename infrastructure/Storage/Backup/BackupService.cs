using Actors.Migrations;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// Creates backups while the system is running, and restores them. A backup is always a SQLite data folder, even if it
/// was made from PostgreSQL. It can be restored into either database. Newer program versions can restore it too.
/// </summary>
/// <param name="connectionString">The PostgreSQL connection string, or null for the embedded database.</param>
/// <param name="uploadFolder">The configured upload folder, or null for the default.</param>
public sealed class BackupService(
    IReadOnlyList<ModuleSchema> modules,
    string dataPath,
    string? connectionString,
    string? uploadFolder,
    string? passphrase,
    TimeProvider time
)
{
    internal const int StatementTimeoutSeconds = 3_600;

    private const string HttpsFolderName = "https";
    private const string WorkFolderName = "backup.work";
    private const string NotEmptyMessage = "already contains data. Restore into an empty one, or add --replace.";

    private readonly string _workFolder = Path.Combine(dataPath, WorkFolderName);
    private readonly UploadStorage? _uploads = UploadStorage.Find(modules);

    /// <summary>The upload folder, or null if uploads are stored in the database.</summary>
    private readonly string? _uploadFolder = uploadFolder
        ?? (connectionString is null ? Path.Combine(dataPath, FolderFileStore.DefaultFolderName) : null);

    /// <summary>Whether to accept an unencrypted backup even though a passphrase is configured.</summary>
    public bool AllowUnencrypted { get; init; }

    /// <summary>Erasures that a restore applies again, in addition to those that it finds in its target.</summary>
    public IReadOnlyList<KnownErasure> AdditionalErasures { get; init; } = [];

    /// <summary>The list of erasures beside the backup, which a restore also applies if it exists, or null.</summary>
    public string? ErasuresBesideBackup { get; init; }

    /// <summary>Whether a restore may replace the records of another installation than the backup's.</summary>
    public bool ReplacesOtherInstallation { get; init; }

    /// <summary>Whether a restore applies the list of erasures that a download from the console contains.</summary>
    public bool UsesErasuresInBackup { get; init; } = true;

    /// <summary>The default retention periods by rule, which a restore needs to tell which period is longer.</summary>
    public IReadOnlyDictionary<string, TimeSpan> DefaultPeriods { get; init; } =
        ImmutableDictionary<string, TimeSpan>.Empty;

    /// <summary>Whether nothing was written after the backup that is restored, so that no loss is assumed.</summary>
    public bool IsPlannedMove { get; init; }

    /// <summary>The passphrase of the stored secrets. A restore needs it if they are encrypted in the backup.</summary>
    public SecretsOptions Secrets { get; init; } = new();

    /// <summary>Shows the progress of a restore that upgrades an older backup.</summary>
    public Action<string> ReportUpgrade { get; init; } = _ => { };

    /// <inheritdoc cref="BackupOptions.KeyDerivationCost"/>
    internal int KeyDerivationCost { get; init; } = BackupOptions.MaxKeyDerivationCost;

    private BackupSecrets WorkSecrets => new(Secrets, _workFolder, Path.Combine(_workFolder, HttpsFolderName));

    private string WorkExtractFile => Path.Combine(_workFolder, ReplacedExtract.FileName);

    private string WorkUploadFolder => Path.Combine(_workFolder, FolderFileStore.DefaultFolderName);

    /// <summary>Writes a consistent snapshot of all data without blocking writers.</summary>
    /// <exception cref="InvalidDataException">
    /// The database is missing, is corrupt or has a different schema version, or <c>Secrets:Key</c> is wrong.
    /// </exception>
    public Task<BackupSummary> WriteAsync(Stream output, CancellationToken cancellationToken) =>
        WriteAsync(output, allowOlderSchema: false, cancellationToken);

    /// <summary>Writes a backup to an empty file that is open for reading too, and reads it back.</summary>
    /// <exception cref="InvalidDataException">See <see cref="WriteAsync(Stream, CancellationToken)"/>.</exception>
    public async Task<BackupSummary> WriteVerifiedAsync(
        FileStream file,
        bool allowOlderSchema,
        CancellationToken cancellationToken
    )
    {
        var contents = await WriteAsync(file, allowOlderSchema, cancellationToken);
        file.Flush(flushToDisk: true);
        file.Position = 0;
        BackupArchive.Verify(file, passphrase, cancellationToken);
        return contents;
    }

    /// <summary>Writes a backup to a temporary file, reads it back, and only then gives it its name.</summary>
    /// <param name="allowOlderSchema">Whether to accept a database that is about to be upgraded.</param>
    /// <exception cref="InvalidDataException">See <see cref="WriteAsync(Stream, CancellationToken)"/>.</exception>
    public async Task<BackupSummary> WriteFileAsync(
        string file,
        bool allowOlderSchema,
        CancellationToken cancellationToken
    )
    {
        var tempPath = $"{file}.{Environment.ProcessId}.part";
        try
        {
            BackupSummary contents;
            await using (var stream = OwnerOnlyFile.Open(tempPath, FileShare.None))
            {
                contents = await WriteVerifiedAsync(stream, allowOlderSchema, cancellationToken);
            }

            File.Move(tempPath, file);
            FileFlush.FlushFolder(Path.GetDirectoryName(Path.GetFullPath(file))!);
            return contents;
        }
        finally
        {
            File.Delete(tempPath);
        }
    }

    /// <summary>Reads a whole backup, and compares its contents with their checksums.</summary>
    /// <exception cref="InvalidDataException">The backup is damaged, or has another passphrase.</exception>
    public void Verify(Stream backup, CancellationToken cancellationToken) =>
        BackupArchive.Verify(backup, passphrase, cancellationToken);

    /// <summary>Copies a backup and adds a list of erasures, which a restore then applies.</summary>
    /// <exception cref="InvalidDataException">The backup is damaged, or has another passphrase.</exception>
    public void CopyWithErasures(
        Stream backup,
        IReadOnlyList<KnownErasure> erasures,
        Stream output,
        CancellationToken cancellationToken
    ) =>
        BackupArchive.CopyWithErasures(
            backup,
            Encoding.UTF8.GetBytes(ErasureFile.Serialize(erasures)),
            output,
            passphrase,
            KeyDerivationCost,
            cancellationToken
        );

    /// <summary>Restores a backup atomically and verifies the result. All other processes must be stopped.</summary>
    /// <remarks>
    /// Known erasures that the backup lacks are pending in the restored data. Withdrawals that the replaced database
    /// shows are in force.
    /// </remarks>
    /// <param name="replace">
    /// Whether to replace existing data. SQLite files are moved to a <c>replaced-…</c> subfolder of the data folder.
    /// </param>
    /// <exception cref="InvalidDataException">
    /// The backup is invalid, <c>Secrets:Key</c> does not match it, or the target is not empty or holds another
    /// installation's records.
    /// </exception>
    /// <exception cref="IOException">Another process is using the target, or the target is not writable.</exception>
    public Task<BackupSummary> RestoreAsync(Stream input, bool replace, CancellationToken cancellationToken) =>
        RunInWorkFolderAsync(async () =>
        {
            using var folderLock = connectionString is null ? SqliteDatabase.Lock(dataPath) : null;
            var marker = Path.Combine(dataPath, SqliteDatabase.RestoreMarkerFileName);
            if (
                folderLock is not null
                && !replace
                && !File.Exists(marker)
                && SqliteDatabase.FileNames.Any(name => File.Exists(Path.Combine(dataPath, name)))
            )
            {
                throw new InvalidDataException($"The data folder {dataPath} {NotEmptyMessage}");
            }

            var manifest = BackupArchive.Read(input, passphrase, AllowUnencrypted, _workFolder, cancellationToken);
            WorkSecrets.CheckAndUnprotect();
            using (var unpacked = OpenUnpackedBackup())
            {
                using var tables = new SqliteTables(unpacked.TablesConnectionString, new StorageHealth());
                await ConvertUploadsAsync(tables, cancellationToken);
            }

            var replacedPath = connectionString is null ? UpgradeCopyOfTarget() ?? dataPath : dataPath;
            var erasures = new ErasureRestorer(AdditionalErasures, modules);
            erasures.AddFromFile(Path.Combine(dataPath, ErasureFile.DefaultName));
            if (ErasuresBesideBackup is not null)
            {
                erasures.AddFromFile(ErasuresBesideBackup);
            }

            if (UsesErasuresInBackup)
            {
                erasures.AddFromFile(Path.Combine(_workFolder, ErasureFile.DefaultName));
            }

            var savedExtract = Path.Combine(dataPath, ReplacedExtract.FileName);
            BackupSummary contents;
            DataLoss loss;
            using (var copy = OpenWorkDatabase())
            {
                erasures.ThrowIfGivenListIsForeign(copy);
                if (connectionString is null && !File.Exists(marker))
                {
                    using var target = new ReplacedDatabase(replacedPath);
                    ThrowIfOtherInstallationWouldBeLost(copy, target);
                }

                contents = CountContents(copy, manifest.MadeAt);
                if (_uploadFolder is not null)
                {
                    // Move the uploads before the database, because this step fails if their disk is full. If a later
                    // step fails, the uploads remain without database rows, which is harmless.
                    await MoveAsync(WorkUploadFolder, _uploadFolder, ListFileNames(WorkUploadFolder));
                }

                if (connectionString is null)
                {
                    erasures.AddFromFile(marker);
                    erasures.AddFromSqlite(Path.Combine(replacedPath, SqliteDatabase.TablesFileName));
                    erasures.ApplyTo(copy);
                    if (File.Exists(marker) && File.Exists(savedExtract))
                    {
                        File.Copy(savedExtract, WorkExtractFile);
                    }

                    using var replaced = new ReplacedDatabase(replacedPath);
                    loss = await KeepWithdrawalsAsync(copy, replaced, manifest.MadeAt, cancellationToken);
                }
                else
                {
                    loss = await RestorePostgresAsync(copy, replace, erasures, manifest.MadeAt, cancellationToken);
                }
            }

            var replacedFolder = ReplacedFolders.GetPath(dataPath, time.GetUtcNow(), connectionString is null);
            if (connectionString is null)
            {
                // The two database files cannot be replaced in one atomic step. Write a marker file, which prevents
                // Actors from starting until both are in place. The marker holds the erasures and the extract the
                // withdrawals, because a second attempt would no longer find the replaced database.
                new ErasureFile(marker).Write(erasures.Known);
                await MoveAsync(_workFolder, dataPath, [ReplacedExtract.FileName]);
                if (erasures.HasForeignErasures)
                {
                    // A later restore could no longer tell whose entries they are. Actors writes a new list.
                    await MoveAsync(dataPath, replacedFolder, [ErasureFile.DefaultName]);
                }

                if (loss.Report!.Replaced is ReplacedData.None or ReplacedData.OtherInstallation)
                {
                    File.Delete(Path.Combine(dataPath, LastBackup.FileName));
                }

                MoveAside(replacedFolder);
                await MoveAsync(_workFolder, dataPath, SqliteDatabase.FileNames);
            }

            var keys = ListFileNames(Path.Combine(_workFolder, HttpsFolderName));
            await MoveAsync(
                Path.Combine(dataPath, HttpsFolderName),
                Path.Combine(replacedFolder, HttpsFolderName),
                keys
            );
            await MoveAsync(Path.Combine(_workFolder, HttpsFolderName), Path.Combine(dataPath, HttpsFolderName), keys);
            File.Delete(savedExtract);
            File.Delete(marker);
            FileFlush.FlushFolder(dataPath);
            return contents with
            {
                Erasures = erasures.Summary,
                Loss = loss,
                ReplacedFolder = Directory.Exists(replacedFolder) ? replacedFolder : null,
            };
        });

    /// <summary>Deletes the work folder that a killed backup or restore has left, if there is one.</summary>
    /// <returns>False if a running backup or restore is using the folder.</returns>
    internal static bool TryDeleteWorkFolder(string dataFolder)
    {
        var workFolder = Path.Combine(dataFolder, WorkFolderName);
        if (!Directory.Exists(workFolder))
        {
            return true;
        }

        using var backupLock = TryLock(dataFolder);
        if (backupLock is not null && Directory.Exists(workFolder))
        {
            Directory.Delete(workFolder, recursive: true);
        }

        return backupLock is not null;
    }

    /// <summary>A backup must not upgrade the database, because running processes may be using it.</summary>
    internal static InvalidDataException CreateOtherVersionException() =>
        new(
            "The database was written by another version of this program, and was not modified. "
                + "Make the backup with that version."
        );

    /// <summary>Returns the <see cref="InstallationIdentity.Mark"/>. No store can read it before an upgrade.</summary>
    internal string ReadInstallation()
    {
        using var postgres = connectionString is null ? null : PostgresSnapshot.CreatePool(connectionString);
        using var database = postgres is null ? new ReplacedDatabase(dataPath) : new ReplacedDatabase(postgres);
        return InstallationIdentity.TryRead(database)?.Mark ?? throw new DatabaseDamagedException();
    }

    /// <inheritdoc cref="ReplacedDatabase.HoldsRecords"/>
    internal bool HoldsRecords()
    {
        using var database = new ReplacedDatabase(dataPath);
        return database.HoldsRecords(modules);
    }

    /// <summary>Returns a text that stays the same while no process uses the database.</summary>
    internal string ReadRevision()
    {
        if (connectionString is null)
        {
            // A file of one page holds no data. A killed upgrade can leave such a state file.
            var files = new DirectoryInfo(dataPath)
                .EnumerateFiles()
                .Where(file => file is { Extension: ".db" or ".db-wal", Length: > 4096 });
            return files.Max(file => file.LastWriteTimeUtc).ToString("O", CultureInfo.InvariantCulture);
        }

        using var postgres = PostgresSnapshot.CreatePool(connectionString);
        using var connection = postgres.OpenConnection();
        return connection.QuerySingle<string>("SELECT concat(id, ' ', counter) FROM storage_generation");
    }

    /// <summary>Returns the size of the embedded database's files and of the uploads, in bytes.</summary>
    internal long MeasureEmbeddedData()
    {
        var database = SqliteDatabase.FileNames.Select(name => Path.Combine(dataPath, name));
        var uploads = ListFileNames(_uploadFolder).Select(name => Path.Combine(_uploadFolder!, name));
        return database
            .Concat(uploads)
            .Select(path => new FileInfo(path))
            .Where(file => file.Exists)
            .Sum(file => file.Length);
    }

    private static List<string> ListFileNames(string? folder) =>
        Directory.Exists(folder)
            ?
            [
                .. new DirectoryInfo(folder)
                    .EnumerateFiles()
                    .Select(file => file.Name)
                    .Where(FolderFileStore.IsSafeName),
            ]
            : [];

    private static void CopyFiles(string? from, string to)
    {
        foreach (var name in ListFileNames(from))
        {
            try
            {
                File.Copy(Path.Combine(from!, name), Path.Combine(OwnerOnlyFile.CreateFolder(to), name));
            }
            catch (FileNotFoundException)
            {
                // The file expired and was deleted after it was listed.
            }
        }
    }

    /// <summary>
    /// Moves the named files, and skips missing ones. Each file is flushed and its hash is verified, because a move to
    /// another disk copies the data and could corrupt it.
    /// </summary>
    private static async Task MoveAsync(string from, string to, IEnumerable<string> names)
    {
        foreach (var name in names.Where(name => File.Exists(Path.Combine(from, name))))
        {
            var source = Path.Combine(from, name);
            var target = Path.Combine(OwnerOnlyFile.CreateFolder(to), name);
            var hash = BackupArchive.ComputeFileHash(source);
            if (File.Exists(target) && BackupArchive.ComputeFileHash(target) == hash)
            {
                continue;
            }

            File.Move(source, target, overwrite: true);
            await FileFlush.FlushFileAsync(target);
            if (BackupArchive.ComputeFileHash(target) != hash)
            {
                throw new IOException($"{target} differs from the data that was written. Check the disk for faults.");
            }
        }

        if (Directory.Exists(to))
        {
            FileFlush.FlushFolder(to);
        }
    }

    private static FileStream? TryLock(string folder) => OwnerOnlyFile.TryLock(Path.Combine(folder, "backup.lock"));

    private Task<BackupSummary> WriteAsync(Stream output, bool allowOlderSchema, CancellationToken cancellationToken) =>
        RunInWorkFolderAsync(async () =>
        {
            var createdAt = time.GetUtcNow();
            var host = allowOlderSchema ? new UpgradeHost(SecretCipher.None, _uploadFolder, time) : null;
            var format = connectionString is null
                ? SqliteSnapshot.Write(dataPath, _workFolder, allowOlderSchema)
                : PostgresSnapshot.Write(connectionString, _workFolder, modules, host, cancellationToken);

            // Copy the uploads after the database. An upload is stored before the row that refers to it, so every
            // copied row will have its file.
            CopyFiles(_uploadFolder, WorkUploadFolder);
            CopyFiles(Path.Combine(dataPath, HttpsFolderName), Path.Combine(_workFolder, HttpsFolderName));
            BackupSummary contents;
            using (var copy = OpenWorkDatabase())
            {
                BackupCleaner.DeleteTransientRows(copy, _uploads);
                if (await copy.ExecuteScalarAsync<string>("PRAGMA quick_check(1)") is not "ok")
                {
                    throw new InvalidDataException(
                        "The database file is damaged, so no backup was made. Restore the most recent backup."
                    );
                }

                contents = format.IsCurrent ? CountContents(copy, createdAt) : new(createdAt, 0, 0, 0);
            }

            contents = contents with { OmitsLocalAuthority = !WorkSecrets.TryProtect() };
            BackupCleaner.RemoveRemnants(_workFolder);
            BackupArchive.Write(
                _workFolder,
                createdAt,
                format.Release,
                output,
                passphrase,
                KeyDerivationCost,
                cancellationToken
            );
            return contents;
        });

    /// <summary>
    /// Runs a backup or restore in an empty work folder, while holding the backup lock. The work folder holds
    /// unencrypted signing keys, so it is inside the data folder rather than the system's temporary folder.
    /// </summary>
    private async Task<BackupSummary> RunInWorkFolderAsync(Func<Task<BackupSummary>> work)
    {
        using var backupLock = TryLock(OwnerOnlyFile.CreateFolder(dataPath))
            ?? throw new IOException($"Another backup or restore is running in {dataPath}.");
        Directory.Delete(OwnerOnlyFile.CreateFolder(_workFolder), recursive: true);
        OwnerOnlyFile.CreateFolder(_workFolder);
        try
        {
            return await work();
        }
        catch (SqliteException exception)
        {
            throw new IOException(
                $"A database in {dataPath} is damaged, or there is not enough disk space to copy it "
                    + $"({exception.Message.TrimEnd('.')}).",
                exception
            );
        }
        catch (NpgsqlException exception)
        {
            throw PostgresFailure.ToIOException(exception);
        }
        finally
        {
            Directory.Delete(_workFolder, recursive: true);
        }
    }

    /// <summary>
    /// Renames the database files without reading them, because a bad sector may be why they are replaced.
    /// </summary>
    private void MoveAside(string replacedFolder)
    {
        foreach (var name in SqliteDatabase.FileNames.Where(name => File.Exists(Path.Combine(dataPath, name))))
        {
            var target = Path.Combine(OwnerOnlyFile.CreateFolder(replacedFolder), name);
            File.Move(Path.Combine(dataPath, name), target, overwrite: true);
            FileFlush.FlushFolder(replacedFolder);
        }
    }

    private void ThrowIfOtherInstallationWouldBeLost(SqliteConnection copy, ReplacedDatabase target)
    {
        if (
            !ReplacesOtherInstallation
            && ReplacedExtract.Identify(copy, target, modules) is ReplacedData.OtherInstallation
        )
        {
            throw new InvalidDataException(
                "This backup is of another installation, so it has none of the records that it would replace. "
                    + "Nothing was restored. Choose another backup, or add --other-installation to give them up."
            );
        }
    }

    private Upgrader CreateUpgrader(string? uploads) =>
        new(modules, time)
        {
            Secrets = Secrets,
            UploadFolder = uploads,
            Report = ReportUpgrade,
        };

    private SqliteDatabase OpenUnpackedBackup()
    {
        try
        {
            return SqliteDatabase.Open(_workFolder, modules, exclusive: false, CreateUpgrader(WorkUploadFolder));
        }
        catch (InvalidDataException exception)
        {
            throw new InvalidDataException($"Nothing was restored. {exception.Message}", exception);
        }
    }

    /// <summary>Upgrades a copy of the database that is being replaced, so that it can be compared with the backup.</summary>
    /// <returns>The copy's folder, or null if the database must be read as it is, because it is current or damaged.</returns>
    private string? UpgradeCopyOfTarget()
    {
        try
        {
            var file = Path.Combine(dataPath, SqliteDatabase.TablesFileName);
            using (var target = SqliteDatabase.Connect(file, SqliteOpenMode.ReadOnly))
            {
                if (StoredFormat.Read(target) is not { IsCurrent: false })
                {
                    return null;
                }
            }

            var folder = OwnerOnlyFile.CreateFolder(Path.Combine(_workFolder, "replaced"));
            SqliteSnapshot.Write(dataPath, folder, allowOlderSchema: true);
            new SqliteSchema(folder).MakeCurrent(modules, CreateUpgrader(_uploadFolder));
            return folder;
        }
        catch (Exception exception) when (exception is SqliteException or InvalidDataException or IOException)
        {
            return null;
        }
    }

    private SqliteConnection OpenWorkDatabase() => SqliteDatabase.ConnectToBoth(_workFolder);

    private BackupSummary CountContents(SqliteConnection copy, DateTimeOffset createdAt)
    {
        var rows = TableCopier
            .GetTableNames(copy)
            .Where(table => table != _uploads?.ContentTable && table != _uploads?.ChunkTable)
            .Sum(table => copy.ExecuteScalar<long>($"SELECT count(*) FROM {table}"));
        long uploads = ListFileNames(WorkUploadFolder).Count;
        long expected = 0;
        if (_uploads is not null)
        {
            uploads += copy.ExecuteScalar<long>($"SELECT count(*) FROM {_uploads.ContentTable}");
            expected = copy.ExecuteScalar<long>(_uploads.CountExpectedSql, new { at = ColumnTypes.ToTicks(createdAt) });
        }

        return new(createdAt, rows, uploads, Math.Max(0, expected - uploads))
        {
            HasEncryptedSecrets = BackupSecrets.AreEncrypted(copy),
        };
    }

    private Task<DataLoss> KeepWithdrawalsAsync(
        SqliteConnection copy,
        ReplacedDatabase replaced,
        DateTimeOffset backupTime,
        CancellationToken cancellationToken
    )
    {
        var comparison = new RestoreComparison(copy, Secrets, time.GetUtcNow()) { DefaultPeriods = DefaultPeriods };
        var restorer = new WithdrawalRestorer(copy, comparison, modules, backupTime) { IsPlannedMove = IsPlannedMove };
        return restorer.ApplyAsync(replaced, WorkExtractFile, cancellationToken);
    }

    private async Task<DataLoss> RestorePostgresAsync(
        SqliteConnection copy,
        bool replace,
        ErasureRestorer erasures,
        DateTimeOffset backupTime,
        CancellationToken cancellationToken
    )
    {
        // Connect under a different application name. The check below finds running silos and API processes by their
        // application name, and must not count this connection.
        var settings = PostgresSetup.Parse(connectionString!)!;
        var applicationName = settings.ApplicationName ?? PostgresSetup.ApplicationName;
        settings.ApplicationName = $"restore by {applicationName}";
        await using var source = PostgresSetup.Open(
            new PostgresOptions
            {
                ConnectionString = settings.ConnectionString,
                Modules = modules,
                Upgrader = replace ? CreateUpgrader(_uploadFolder) : null,
                CommandTimeoutSeconds = StatementTimeoutSeconds,
            }
        );
        await using var postgres = await source.OpenConnectionAsync(cancellationToken);
        await postgres.ExecuteAsync(
            "SET lock_timeout = 0; SET idle_in_transaction_session_timeout = 0; RESET enable_seqscan"
        );
        await using var transaction = await postgres.BeginTransactionAsync(cancellationToken);
        await postgres.ExecuteAsync("LOCK storage_generation");
        var others = await postgres.ExecuteScalarAsync<long>(
            "SELECT count(*) FROM pg_stat_activity "
                + "WHERE datname = current_database() AND application_name = @applicationName",
            new { applicationName }
        );
        if (others > 0)
        {
            throw new IOException(
                $"Silos or API processes are still using the database ({others} connections). Stop all of them first."
            );
        }

        var tables = new TableCopier(copy, postgres);
        if (!replace && !tables.IsPostgresEmpty())
        {
            throw new InvalidDataException($"The database {NotEmptyMessage}");
        }

        using var replaced = new ReplacedDatabase(source);
        ThrowIfOtherInstallationWouldBeLost(copy, replaced);
        erasures.AddFromPostgres(source);
        erasures.ApplyTo(copy);
        var loss = await KeepWithdrawalsAsync(copy, replaced, backupTime, cancellationToken);
        tables.CopyToPostgres(cancellationToken);
        // Give the database a new id. If a process is still running with data from before the restore, it sees the new
        // id when it reconnects, and shuts down (see DatabaseRestoreDetector).
        await postgres.ExecuteAsync("UPDATE storage_generation SET id = gen_random_uuid()");
        await transaction.CommitAsync(CancellationToken.None);
        return loss;
    }

    /// <summary>
    /// Converts the backup's uploads between files and database rows, to match how this installation stores them.
    /// </summary>
    private async Task ConvertUploadsAsync(Tables tables, CancellationToken cancellationToken)
    {
        if (_uploads is null)
        {
            return;
        }

        var tableStore = new TableFileStore(tables, _uploads, _workFolder, time);
        var uploads = await ListUploadsToConvertAsync(tables, _uploads.ContentTable, cancellationToken);
        foreach (var (name, savedAt) in uploads.Where(upload => FolderFileStore.IsSafeName(upload.Name)))
        {
            var path = Path.Combine(OwnerOnlyFile.CreateFolder(WorkUploadFolder), name);
            await using (var file = OwnerOnlyFile.Open(path, FileShare.None))
            {
                await using var content = _uploadFolder is null
                    ? null
                    : await tableStore.OpenAsync(name, cancellationToken);
                if (content is null)
                {
                    await tableStore.SaveAsync(name, file, savedAt, cancellationToken);
                }
                else
                {
                    await content.CopyToAsync(file, cancellationToken);
                }
            }

            await using var stored = (await tableStore.OpenAsync(name, cancellationToken))!;
            var storedHash = Convert.ToHexStringLower(await SHA256.HashDataAsync(stored, cancellationToken));
            if (storedHash != BackupArchive.ComputeFileHash(path))
            {
                throw new InvalidDataException(
                    $"The copy of the upload {name} differs from the original. Nothing was restored."
                );
            }

            if (_uploadFolder is null)
            {
                File.Delete(path);
            }
            else
            {
                File.SetLastWriteTimeUtc(path, savedAt.UtcDateTime);
            }
        }

        if (_uploadFolder is not null)
        {
            await tables.WriteAsync(
                $"DELETE FROM {_uploads.ContentTable}; DELETE FROM {_uploads.ChunkTable}",
                parameters: null,
                cancellationToken
            );
        }
    }

    private async Task<ImmutableArray<(string Name, DateTimeOffset SavedAt)>> ListUploadsToConvertAsync(
        Tables tables,
        string contentTable,
        CancellationToken cancellationToken
    )
    {
        if (_uploadFolder is null)
        {
            return [.. ListFileNames(WorkUploadFolder).Select(name => (name, GetLastWriteTime(name)))];
        }

        return await tables.ListAsync(
            $"SELECT name, saved_at FROM {contentTable}",
            parameters: null,
            (UploadRow row) => (row.Name, row.SavedAt),
            cancellationToken
        );

        DateTimeOffset GetLastWriteTime(string name) =>
            new(File.GetLastWriteTimeUtc(Path.Combine(WorkUploadFolder, name)));
    }

    private sealed record UploadRow(string Name, DateTimeOffset SavedAt);
}
