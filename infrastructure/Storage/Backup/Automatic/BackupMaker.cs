namespace Actors.Storage;

/// <summary>Writes backups into the <see cref="BackupFolder"/>, one at a time, if the disks have room.</summary>
public sealed partial class BackupMaker(
    BackupService service,
    BackupFolder folder,
    DataOptions data,
    TimeProvider time,
    ILogger<BackupMaker> logger
) : IDisposable
{
    /// <summary>What a backup leaves free at its peak, for the writes that go on meanwhile.</summary>
    private const long SpareBytes = 100_000_000;

    private const long LargeBytes = 100_000_000;

    private readonly SemaphoreSlim _lock = new(1);
    private volatile string? _problem;

    /// <summary>Why the last backup failed, or null if it succeeded.</summary>
    public string? Problem => _problem;

    /// <summary>Whether a backup takes more than a few seconds.</summary>
    internal bool IsLarge => service.MeasureEmbeddedData() > LargeBytes;

    /// <summary>Returns the free bytes of a folder's disk. Only tests replace it.</summary>
    internal Func<string, long> GetFreeBytes { get; set; } = path => new DriveInfo(path).AvailableFreeSpace;

    /// <summary>Makes and verifies a backup, and updates the list of erasures beside it.</summary>
    /// <exception cref="IOException">No backup was made. The message says why.</exception>
    public async Task<StoredBackup> MakeAsync(BackupReason reason, CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            // Copying and compressing block their thread for a long time.
            var backup = await Task
                .Factory.StartNew(
                    () => WriteAsync(reason, cancellationToken),
                    cancellationToken,
                    TaskCreationOptions.LongRunning,
                    TaskScheduler.Default
                )
                .Unwrap();
            _problem = null;
            LogMade(backup.Name, folder.FullPath);
            return backup;
        }
        catch (Exception exception)
            when (exception is IOException or InvalidDataException or UnauthorizedAccessException)
        {
            _problem = exception.Message;
            throw new IOException(exception.Message, exception);
        }
        finally
        {
            _lock.Release();
        }
    }

    public void Dispose() => _lock.Dispose();

    private async Task<StoredBackup> WriteAsync(BackupReason reason, CancellationToken cancellationToken)
    {
        OwnerOnlyFile.CreateFolder(folder.FullPath);
        folder.DeleteUnfinished();
        EnsureDiskSpace();
        folder.UpdateErasures();

        // A name has the precision of a second, and an existing backup is never replaced.
        var madeAt = DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());
        while (File.Exists(Path.Combine(folder.FullPath, BackupFolder.GetName(madeAt, reason))))
        {
            madeAt = madeAt.AddSeconds(1);
        }

        var name = BackupFolder.GetName(madeAt, reason);
        var file = Path.Combine(folder.FullPath, name);
        await service.WriteFileAsync(file, allowOlderSchema: reason is BackupReason.Upgrade, cancellationToken);
        return new StoredBackup(name, madeAt, reason, new FileInfo(file).Length);
    }

    /// <summary>The work folder holds the database twice, and later once beside an archive of at most its size.</summary>
    private void EnsureDiskSpace()
    {
        var bytes = service.MeasureEmbeddedData();
        EnsureFree(data.FullPath, 2 * bytes);
        EnsureFree(folder.FullPath, bytes);

        void EnsureFree(string path, long needed)
        {
            var free = GetFreeBytes(path);
            if (free < needed + SpareBytes)
            {
                throw new IOException(
                    $"A backup needs {Math.Ceiling((needed + SpareBytes) / 1e6):N0} MB of free space in {path}, "
                        + $"but only {Math.Floor(free / 1e6):N0} MB are free."
                );
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The backup {Name} was written to {Folder} and verified.")]
    private partial void LogMade(string name, string folder);
}
