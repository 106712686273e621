using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// The data folder that a backup packs, or that a restore has unpacked. It holds unencrypted signing keys, so it is
/// never in the system's temporary folder.
/// </summary>
internal sealed class BackupWorkFolder(BackupSource source)
{
    public const string HttpsFolderName = "https";

    private const string Name = "backup.work";

    public string FullPath { get; } = Path.Combine(source.WorkRoot, Name);

    public string UploadFolder => Path.Combine(FullPath, FolderFileStore.DefaultFolderName);

    public string HttpsFolder => Path.Combine(FullPath, HttpsFolderName);

    /// <summary>Deletes the work folder that a killed backup or restore has left, if there is one.</summary>
    /// <returns>False if a running backup or restore is using the folder.</returns>
    public static bool TryDelete(string root)
    {
        var folder = Path.Combine(root, Name);
        if (!Directory.Exists(folder))
        {
            return true;
        }

        using var backupLock = TryLock(root);
        if (backupLock is not null && Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        return backupLock is not null;
    }

    /// <summary>Runs a backup or restore in the empty folder, while holding the backup lock.</summary>
    public async Task<BackupSummary> RunAsync(Func<Task<BackupSummary>> work)
    {
        using var backupLock = TryLock(OwnerOnlyFile.CreateFolder(source.WorkRoot))
            ?? throw new IOException($"Another backup or restore is running in {source.WorkRoot}.");
        Directory.Delete(OwnerOnlyFile.CreateFolder(FullPath), recursive: true);
        OwnerOnlyFile.CreateFolder(FullPath);
        try
        {
            return await work();
        }
        catch (SqliteException exception)
        {
            throw new IOException(
                $"A database in {source.WorkRoot} is damaged, or there is not enough disk space to copy it "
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
            Directory.Delete(FullPath, recursive: true);
        }
    }

    public SqliteConnection OpenDatabase() => SqliteDatabase.ConnectToBoth(FullPath);

    public BackupSecrets GetSecrets(SecretsOptions options) => new(options, FullPath, HttpsFolder);

    public BackupSummary CountContents(SqliteConnection copy, DateTimeOffset createdAt)
    {
        var storage = source.Uploads;
        var rows = TableCopier
            .GetTableNames(copy)
            .Where(table => table != storage?.ContentTable && table != storage?.ChunkTable)
            .Sum(table => copy.ExecuteScalar<long>($"SELECT count(*) FROM {table}"));
        long uploads = FolderFiles.ListNames(UploadFolder).Count;
        long expected = 0;
        if (storage is not null)
        {
            uploads += copy.ExecuteScalar<long>($"SELECT count(*) FROM {storage.ContentTable}");
            expected = copy.ExecuteScalar<long>(storage.CountExpectedSql, new { at = ColumnTypes.ToTicks(createdAt) });
        }

        return new(createdAt, rows, uploads, Math.Max(0, expected - uploads))
        {
            HasEncryptedSecrets = BackupSecrets.AreEncrypted(copy),
        };
    }

    private static FileStream? TryLock(string root) => OwnerOnlyFile.TryLock(Path.Combine(root, "backup.lock"));
}
