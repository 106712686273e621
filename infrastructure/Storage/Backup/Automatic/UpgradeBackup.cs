namespace Actors.Storage;

/// <summary>Backs up the database before an upgrade, in its old format, so that the old version can restore it.</summary>
internal sealed partial class UpgradeBackup(
    BackupOptions options,
    BackupSource source,
    BackupMaker maker,
    BackupFolder folder,
    ILogger<UpgradeBackup> logger
)
{
    /// <summary>
    /// Notes the last such backup, and the revision of the data in it. A service manager repeats an upgrade that fails,
    /// and each attempt would otherwise add a copy.
    /// </summary>
    private string NoteFile => Path.Combine(folder.FullPath, "last-upgrade");

    /// <exception cref="IOException">No backup was made, so the upgrade must not begin.</exception>
    public void Make()
    {
        try
        {
            if (!options.HasFolder(source.ConnectionString))
            {
                throw new IOException("Backup:Folder is not set for this process.");
            }

            var revision = source.ReadRevision();
            if (IsBackedUp(revision))
            {
                return;
            }

#pragma warning disable VSTHRD002 // The database is opened in synchronous startup code, which has no context to block.
            var backup = maker.MakeAsync(BackupReason.Upgrade, CancellationToken.None).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
            OwnerOnlyFile.Write(NoteFile, $"{backup.Name}\n{revision}\n");
        }
        catch (IOException exception) when (options.Automatic)
        {
            throw new IOException(
                $"The database was not upgraded, because it could not be backed up first. {exception.Message} "
                    + "Fix that and start again. If you have made a backup yourself, start once with "
                    + "Backup:Automatic=false.",
                exception
            );
        }
        catch (IOException exception)
        {
            LogSkipped(exception.Message);
        }
    }

    private bool IsBackedUp(string revision) =>
        File.Exists(NoteFile)
        && File.ReadAllLines(NoteFile) is [var name, var noted]
        && noted == revision
        && File.Exists(Path.Combine(folder.FullPath, name));

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Problem} The upgrade goes on without a backup, because Backup:Automatic is false."
    )]
    private partial void LogSkipped(string problem);
}
