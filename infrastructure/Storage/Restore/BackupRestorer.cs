namespace Actors.Storage;

/// <summary>
/// Restores what a <see cref="BackupWriter"/> has written. A backup can be restored into either database, and by newer
/// program versions too.
/// </summary>
/// <remarks>
/// It unpacks and upgrades the backup in the work folder. <see cref="SqliteRestoreTarget"/> or
/// <see cref="PostgresRestoreTarget"/> then replaces the database with it.
/// </remarks>
/// <param name="target">The installation that receives the data.</param>
public sealed class BackupRestorer(BackupSource target, string? passphrase, RestoreOptions options, TimeProvider time)
{
    internal const string NotEmptyMessage = "already contains data. Restore into an empty one, or add --replace.";

    private readonly BackupWorkFolder _work = new(target);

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
        _work.RunAsync(async () =>
        {
            using var sqlite = target.ConnectionString is null ? new SqliteRestoreTarget(target, _work) : null;
            if (!replace)
            {
                sqlite?.ThrowIfNotEmpty();
            }

            var backup = await UnpackAsync(input, cancellationToken);
            sqlite?.UpgradeCopy(options.CreateUpgrader(target.Modules, target.UploadFolder, time));
            var erasures = ReadErasures();
            BackupSummary contents;
            DataLoss loss;
            using (var copy = _work.OpenDatabase())
            {
                var reconciler = new RestoreReconciler(copy, backup, erasures, target.Modules, options, time);
                erasures.ThrowIfGivenListIsForeign(copy);
                sqlite?.ThrowIfOtherInstallationWouldBeLost(reconciler);
                contents = _work.CountContents(copy, backup.MadeAt);

                // Move the uploads before the database, because this step fails if their disk is full. If a later step
                // fails, the uploads remain without database rows, which is harmless.
                await MoveUploadsAsync();
                if (sqlite is null)
                {
                    var postgres = new PostgresRestoreTarget(target, options, time);
                    loss = await postgres.ReplaceAsync(copy, reconciler, replace, cancellationToken);
                }
                else
                {
                    loss = await sqlite.ReconcileAsync(reconciler, cancellationToken);
                }
            }

            var replacedFolder = ReplacedFolders.GetPath(target.DataPath, time.GetUtcNow(), sqlite is not null);
            if (sqlite is not null)
            {
                await sqlite.ReplaceFilesAsync(erasures, loss, replacedFolder);
            }

            await ReplaceHttpsKeysAsync(replacedFolder);
            SqliteRestoreTarget.MarkFinished(target.DataPath);
            return contents with
            {
                Erasures = erasures.Summary,
                Loss = loss,
                ReplacedFolder = Directory.Exists(replacedFolder) ? replacedFolder : null,
            };
        });

    /// <summary>Unpacks the backup into the work folder, and converts it to the current format.</summary>
    private async Task<UnpackedBackup> UnpackAsync(Stream input, CancellationToken cancellationToken)
    {
        var manifest = BackupArchive.Read(
            input,
            passphrase,
            options.AllowUnencrypted,
            _work.FullPath,
            cancellationToken
        );
        var isMove = options.IsPlannedMove && new PlannedMove(target).IsCurrent(manifest, _work.FullPath);
        _work.GetSecrets(options.Secrets).CheckAndUnprotect();
        using var unpacked = OpenUnpackedBackup();
        using var tables = new SqliteTables(unpacked.TablesConnectionString, new StorageHealth());
        await new UploadConverter(target, _work, time).ConvertAsync(tables, cancellationToken);
        return new UnpackedBackup(_work.FullPath, manifest.MadeAt, isMove);
    }

    private SqliteDatabase OpenUnpackedBackup()
    {
        try
        {
            var upgrader = options.CreateUpgrader(target.Modules, _work.UploadFolder, time);
            return SqliteDatabase.Open(_work.FullPath, target.Modules, exclusive: false, upgrader);
        }
        catch (InvalidDataException exception)
        {
            throw new InvalidDataException($"Nothing was restored. {exception.Message}", exception);
        }
    }

    /// <summary>Reads the lists of erasures that are kept outside the replaced database.</summary>
    private ErasureRestorer ReadErasures()
    {
        var erasures = new ErasureRestorer(options.AdditionalErasures, target.Modules);
        erasures.AddFromFile(Path.Combine(target.DataPath, ErasureFile.DefaultName));
        if (options.ErasuresBesideBackup is not null)
        {
            erasures.AddFromFile(options.ErasuresBesideBackup);
        }

        if (options.UsesErasuresInBackup)
        {
            erasures.AddFromFile(Path.Combine(_work.FullPath, ErasureFile.DefaultName));
        }

        return erasures;
    }

    private async Task MoveUploadsAsync()
    {
        if (target.UploadFolder is not null)
        {
            await FolderFiles.MoveAsync(
                _work.UploadFolder,
                target.UploadFolder,
                FolderFiles.ListNames(_work.UploadFolder)
            );
        }
    }

    private async Task ReplaceHttpsKeysAsync(string replacedFolder)
    {
        var keys = FolderFiles.ListNames(_work.HttpsFolder);
        var httpsFolder = Path.Combine(target.DataPath, BackupWorkFolder.HttpsFolderName);
        await FolderFiles.MoveAsync(httpsFolder, Path.Combine(replacedFolder, BackupWorkFolder.HttpsFolderName), keys);
        await FolderFiles.MoveAsync(_work.HttpsFolder, httpsFolder, keys);
    }
}
