using Actors.Migrations;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Replaces the SQLite files of a data folder with an unpacked backup, under the folder's lock.</summary>
/// <remarks>
/// The two files cannot be replaced in one atomic step, so a marker file prevents Actors from starting until both are
/// in place. A second attempt cannot read the replaced database, so its erasures are saved in the marker file, and its
/// withdrawals in an extract of it.
/// </remarks>
internal sealed class SqliteRestoreTarget(BackupSource target, BackupWorkFolder work) : IDisposable
{
    private readonly FileStream _folderLock = SqliteDatabase.Lock(target.DataPath);

    /// <summary>The folder from which the replaced database is read: the data folder, or an upgraded copy.</summary>
    private string _replacedPath = target.DataPath;

    private string DataPath => target.DataPath;

    private string Marker => Path.Combine(DataPath, SqliteDatabase.RestoreMarkerFileName);

    /// <summary>Deletes the marker and the extract, if there are any, so that Actors can start.</summary>
    public static void MarkFinished(string dataPath)
    {
        File.Delete(Path.Combine(dataPath, ReplacedExtract.FileName));
        File.Delete(Path.Combine(dataPath, SqliteDatabase.RestoreMarkerFileName));
        FileFlush.FlushFolder(dataPath);
    }

    public void Dispose() => _folderLock.Dispose();

    /// <summary>The files of an interrupted restore do not count as data.</summary>
    public void ThrowIfNotEmpty()
    {
        if (!File.Exists(Marker) && SqliteDatabase.FileNames.Any(name => File.Exists(Path.Combine(DataPath, name))))
        {
            throw new InvalidDataException($"The data folder {DataPath} {BackupRestorer.NotEmptyMessage}");
        }
    }

    /// <summary>Upgrades a copy of an older database, so that it can be compared with the backup.</summary>
    public void UpgradeCopy(Upgrader upgrader)
    {
        try
        {
            var file = Path.Combine(DataPath, SqliteDatabase.TablesFileName);
            using (var database = SqliteDatabase.Connect(file, SqliteOpenMode.ReadOnly))
            {
                if (StoredFormat.Read(database) is not { IsCurrent: false })
                {
                    return;
                }
            }

            var folder = OwnerOnlyFile.CreateFolder(Path.Combine(work.FullPath, "replaced"));
            SqliteSnapshot.Write(DataPath, folder, allowOlderSchema: true);
            new SqliteSchema(folder).MakeCurrent(target.Modules, upgrader);
            _replacedPath = folder;
        }
        catch (Exception exception) when (exception is SqliteException or InvalidDataException or IOException)
        {
            // A damaged database is read as it is.
        }
    }

    public void ThrowIfOtherInstallationWouldBeLost(RestoreReconciler reconciler)
    {
        if (!File.Exists(Marker))
        {
            using var replaced = new ReplacedDatabase(_replacedPath);
            reconciler.ThrowIfOtherInstallationWouldBeLost(replaced);
        }
    }

    /// <summary>Repeats the erasures and withdrawals of the replaced database, or of an interrupted restore.</summary>
    public async Task<DataLoss> ReconcileAsync(RestoreReconciler reconciler, CancellationToken cancellationToken)
    {
        reconciler.Erasures.AddFromFile(Marker);
        reconciler.Erasures.AddFromSqlite(Path.Combine(_replacedPath, SqliteDatabase.TablesFileName));
        reconciler.RepeatErasures();
        var savedExtract = Path.Combine(DataPath, ReplacedExtract.FileName);
        if (File.Exists(Marker) && File.Exists(savedExtract))
        {
            File.Copy(savedExtract, reconciler.ExtractFile);
        }

        using var replaced = new ReplacedDatabase(_replacedPath);
        return await reconciler.RepeatWithdrawalsAsync(replaced, cancellationToken);
    }

    /// <summary>Writes the marker, and moves the backup's files in. Their connection must be closed.</summary>
    /// <param name="replacedFolder">The folder that receives the present files.</param>
    public async Task ReplaceFilesAsync(ErasureRestorer erasures, DataLoss loss, string replacedFolder)
    {
        new ErasureFile(Marker).Write(erasures.Known);
        await FolderFiles.MoveAsync(work.FullPath, DataPath, [ReplacedExtract.FileName]);
        if (erasures.HasForeignErasures)
        {
            // Set the list aside, because a later restore would take its foreign erasures for this installation's.
            await FolderFiles.MoveAsync(DataPath, replacedFolder, [ErasureFile.DefaultName]);
        }

        if (loss.Report!.Replaced is ReplacedData.None or ReplacedData.OtherInstallation)
        {
            File.Delete(Path.Combine(DataPath, LastBackup.FileName));
        }

        MoveAside(replacedFolder);
        await FolderFiles.MoveAsync(work.FullPath, DataPath, SqliteDatabase.FileNames);
    }

    /// <summary>
    /// Renames the database files without reading them, because a bad sector may be why they are replaced.
    /// </summary>
    private void MoveAside(string replacedFolder)
    {
        foreach (var name in SqliteDatabase.FileNames.Where(name => File.Exists(Path.Combine(DataPath, name))))
        {
            var destination = Path.Combine(OwnerOnlyFile.CreateFolder(replacedFolder), name);
            File.Move(Path.Combine(DataPath, name), destination, overwrite: true);
            FileFlush.FlushFolder(replacedFolder);
        }
    }
}
