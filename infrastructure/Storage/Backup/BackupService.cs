using Actors.Migrations;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Restores the backups that its <see cref="Writer"/> makes. A backup can be restored into either database, and by newer
/// program versions too.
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
    private const string HttpsFolderName = BackupWorkFolder.HttpsFolderName;
    private const string NotEmptyMessage = "already contains data. Restore into an empty one, or add --replace.";

    /// <inheritdoc cref="BackupSource.WorkRoot"/>
    public string WorkRoot
    {
        get => field ?? dataPath;
        init;
    }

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

    /// <summary>Whether the operator says that nothing was written after the backup. A restore checks that.</summary>
    public bool IsPlannedMove { get; init; }

    /// <summary>The passphrase of the stored secrets. A restore needs it if they are encrypted in the backup.</summary>
    public SecretsOptions Secrets { get; init; } = new();

    /// <inheritdoc cref="Upgrader.Settings"/>
    public EffectiveSettings? Settings { get; init; }

    /// <summary>Shows the progress of a restore that upgrades an older backup.</summary>
    public Action<string> ReportUpgrade { get; init; } = _ => { };

    /// <inheritdoc cref="BackupOptions.KeyDerivationCost"/>
    internal int KeyDerivationCost { get; init; } = BackupOptions.MaxKeyDerivationCost;

    public BackupWriter Writer => new(Source, passphrase, Secrets, time) { KeyDerivationCost = KeyDerivationCost };

    private BackupSource Source =>
        field ??= new(modules, dataPath, connectionString, uploadFolder) { WorkRoot = WorkRoot };

    private BackupWorkFolder Work => field ??= new(Source);

    private string WorkExtractFile => Path.Combine(Work.FullPath, ReplacedExtract.FileName);

    /// <inheritdoc cref="BackupWriter.WriteAsync(Stream, CancellationToken)"/>
    public Task<BackupSummary> WriteAsync(Stream output, CancellationToken cancellationToken) =>
        Writer.WriteAsync(output, cancellationToken);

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
        Work.RunAsync(async () =>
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

            var manifest = BackupArchive.Read(input, passphrase, AllowUnencrypted, Work.FullPath, cancellationToken);
            var isMove = IsPlannedMove && new PlannedMove(Source).IsCurrent(manifest, Work.FullPath);
            Work.GetSecrets(Secrets).CheckAndUnprotect();
            using (var unpacked = OpenUnpackedBackup())
            {
                using var tables = new SqliteTables(unpacked.TablesConnectionString, new StorageHealth());
                await new UploadConverter(Source, Work, time).ConvertAsync(tables, cancellationToken);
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
                erasures.AddFromFile(Path.Combine(Work.FullPath, ErasureFile.DefaultName));
            }

            var savedExtract = Path.Combine(dataPath, ReplacedExtract.FileName);
            BackupSummary contents;
            DataLoss loss;
            using (var copy = Work.OpenDatabase())
            {
                erasures.ThrowIfGivenListIsForeign(copy);
                if (connectionString is null && !File.Exists(marker))
                {
                    using var target = new ReplacedDatabase(replacedPath);
                    ThrowIfOtherInstallationWouldBeLost(copy, target);
                }

                contents = Work.CountContents(copy, manifest.MadeAt);
                if (Source.UploadFolder is not null)
                {
                    // Move the uploads before the database, because this step fails if their disk is full. If a later
                    // step fails, the uploads remain without database rows, which is harmless.
                    await FolderFiles.MoveAsync(
                        Work.UploadFolder,
                        Source.UploadFolder,
                        FolderFiles.ListNames(Work.UploadFolder)
                    );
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
                    loss = await KeepWithdrawalsAsync(
                        copy,
                        replaced,
                        erasures,
                        manifest.MadeAt,
                        isMove,
                        cancellationToken
                    );
                }
                else
                {
                    loss = await RestorePostgresAsync(
                        copy,
                        replace,
                        erasures,
                        manifest.MadeAt,
                        isMove,
                        cancellationToken
                    );
                }
            }

            var replacedFolder = ReplacedFolders.GetPath(dataPath, time.GetUtcNow(), connectionString is null);
            if (connectionString is null)
            {
                // The two database files cannot be replaced in one atomic step. Write a marker file, which prevents
                // Actors from starting until both are in place. The marker holds the erasures and the extract the
                // withdrawals, because a second attempt would no longer find the replaced database.
                new ErasureFile(marker).Write(erasures.Known);
                await FolderFiles.MoveAsync(Work.FullPath, dataPath, [ReplacedExtract.FileName]);
                if (erasures.HasForeignErasures)
                {
                    // A later restore could no longer tell whose entries they are. Actors writes a new list.
                    await FolderFiles.MoveAsync(dataPath, replacedFolder, [ErasureFile.DefaultName]);
                }

                if (loss.Report!.Replaced is ReplacedData.None or ReplacedData.OtherInstallation)
                {
                    File.Delete(Path.Combine(dataPath, LastBackup.FileName));
                }

                MoveAside(replacedFolder);
                await FolderFiles.MoveAsync(Work.FullPath, dataPath, SqliteDatabase.FileNames);
            }

            var keys = FolderFiles.ListNames(Work.HttpsFolder);
            await FolderFiles.MoveAsync(
                Path.Combine(dataPath, HttpsFolderName),
                Path.Combine(replacedFolder, HttpsFolderName),
                keys
            );
            await FolderFiles.MoveAsync(Work.HttpsFolder, Path.Combine(dataPath, HttpsFolderName), keys);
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
            Settings = Settings,
            Report = ReportUpgrade,
        };

    private SqliteDatabase OpenUnpackedBackup()
    {
        try
        {
            return SqliteDatabase.Open(Work.FullPath, modules, exclusive: false, CreateUpgrader(Work.UploadFolder));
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

            var folder = OwnerOnlyFile.CreateFolder(Path.Combine(Work.FullPath, "replaced"));
            SqliteSnapshot.Write(dataPath, folder, allowOlderSchema: true);
            new SqliteSchema(folder).MakeCurrent(modules, CreateUpgrader(Source.UploadFolder));
            return folder;
        }
        catch (Exception exception) when (exception is SqliteException or InvalidDataException or IOException)
        {
            return null;
        }
    }

    private Task<DataLoss> KeepWithdrawalsAsync(
        SqliteConnection copy,
        ReplacedDatabase replaced,
        ErasureRestorer erasures,
        DateTimeOffset backupTime,
        bool isMove,
        CancellationToken cancellationToken
    )
    {
        var comparison = new RestoreComparison(copy, Secrets, time.GetUtcNow()) { DefaultPeriods = DefaultPeriods };
        var restorer = new WithdrawalRestorer(copy, comparison, modules, backupTime)
        {
            IsPlannedMove = isMove && erasures.Summary.RepeatedCount == 0,
        };
        return restorer.ApplyAsync(replaced, WorkExtractFile, cancellationToken);
    }

    private async Task<DataLoss> RestorePostgresAsync(
        SqliteConnection copy,
        bool replace,
        ErasureRestorer erasures,
        DateTimeOffset backupTime,
        bool isMove,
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
                Upgrader = replace ? CreateUpgrader(Source.UploadFolder) : null,
                CommandTimeoutSeconds = PostgresSnapshot.StatementTimeoutSeconds,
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
        var loss = await KeepWithdrawalsAsync(copy, replaced, erasures, backupTime, isMove, cancellationToken);
        tables.CopyToPostgres(cancellationToken);
        // Give the database a new id. If a process is still running with data from before the restore, it sees the new
        // id when it reconnects, and shuts down (see DatabaseRestoreDetector).
        await postgres.ExecuteAsync("UPDATE storage_generation SET id = gen_random_uuid()");
        await transaction.CommitAsync(CancellationToken.None);
        return loss;
    }
}
