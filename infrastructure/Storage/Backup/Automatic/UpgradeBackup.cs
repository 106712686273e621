namespace Actors.Storage;

/// <summary>
/// Backs up the embedded database before an upgrade changes its schema. The older version can restore it.
/// </summary>
internal sealed class UpgradeBackup(BackupOptions options, BackupMaker maker, BackupFolder folder, DataOptions data)
{
    /// <exception cref="IOException">No backup was made, so the upgrade must not begin.</exception>
    public void Make()
    {
        if (!options.Automatic || IsBackedUp())
        {
            return;
        }

        try
        {
#pragma warning disable VSTHRD002 // The database is opened in synchronous startup code, which has no context to block.
            maker.MakeAsync(BackupReason.Upgrade, CancellationToken.None).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
        }
        catch (IOException exception)
        {
            throw new IOException(
                $"The database was not upgraded, because it could not be backed up first. {exception.Message} "
                    + "Fix that and start again. If you have made a backup yourself, start once with "
                    + "Backup:Automatic=false.",
                exception
            );
        }
    }

    /// <summary>
    /// Returns whether nothing was written since the last such backup. A service manager repeats an upgrade that fails,
    /// and each attempt would otherwise add a copy.
    /// </summary>
    private bool IsBackedUp()
    {
        if (folder.ListOwn() is not [{ Reason: BackupReason.Upgrade } last, ..])
        {
            return false;
        }

        var finishedAt = File.GetLastWriteTimeUtc(folder.GetPath(last));
        return new DirectoryInfo(data.FullPath)
            .EnumerateFiles()
            .Where(file => file is { Extension: ".db" or ".db-wal", Length: > 0 })
            .All(file => file.LastWriteTimeUtc < finishedAt);
    }
}
