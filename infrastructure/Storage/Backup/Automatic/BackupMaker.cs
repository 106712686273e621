namespace Actors.Storage;

/// <summary>Writes backups into the <see cref="BackupFolder"/>, one at a time, if the disks have room.</summary>
/// <remarks>It uses no store, so that it works before an upgrade. At other times, use the <see cref="BackupCatalog"/>.</remarks>
public sealed partial class BackupMaker(
    BackupSource source,
    BackupWriter writer,
    BackupFolder folder,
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
    internal bool IsLarge => source.MeasureBytes() > LargeBytes;

    /// <summary>Returns the free bytes of a folder's disk. Only tests replace it.</summary>
    internal Func<string, long> GetFreeBytes { get; set; } = path => new DriveInfo(path).AvailableFreeSpace;

    /// <summary>Makes and verifies a backup.</summary>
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

    /// <summary>Returns why the disks have no room for a backup, or null.</summary>
    /// <remarks>
    /// The work folder holds the database twice, and later once beside an archive of at most its size.
    /// </remarks>
    internal string? FindLackOfSpace()
    {
        var bytes = source.MeasureBytes();
        return Check(source.WorkRoot, 2 * bytes) ?? Check(folder.FullPath, bytes);

        string? Check(string path, long needed)
        {
            var free = Directory.Exists(path) ? GetFreeBytes(path) : long.MaxValue;
            return free >= needed + SpareBytes
                ? null
                : $"A backup needs {Math.Ceiling((needed + SpareBytes) / 1e6):N0} MB of free space in {path}, "
                    + $"but only {Math.Floor(free / 1e6):N0} MB are free.";
        }
    }

    private async Task<StoredBackup> WriteAsync(BackupReason reason, CancellationToken cancellationToken)
    {
        folder.EnsureAvailable();
        folder.DeleteUnfinished();
        OwnerOnlyFile.CreateFolder(source.WorkRoot);
        if (FindLackOfSpace() is { } lack)
        {
            throw new IOException(lack);
        }

        if (source.ConnectionString is null)
        {
            // PostgreSQL's list comes from the database, which cannot be read before an upgrade.
            folder.UpdateErasures();
        }

        var installation = source.ReadInstallation();

        // Only today's tables can be searched for records.
        var isEmpty = reason is not BackupReason.Upgrade && !source.HoldsRecords();

        // A name has the precision of a second, and an existing backup is never replaced.
        var madeAt = DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());
        while (folder.List().Any(other => other.MadeAt == madeAt && other.Installation == installation))
        {
            madeAt = madeAt.AddSeconds(1);
        }

        var name = BackupFolder.GetName(madeAt, installation, reason, isEmpty);
        var file = Path.Combine(folder.FullPath, name);
        await writer.WriteFileAsync(file, allowOlderSchema: reason is BackupReason.Upgrade, cancellationToken);
        var backup = new StoredBackup(name, madeAt, installation, reason, new FileInfo(file).Length, isEmpty);
        folder.NoteAsLast(backup);
        return backup;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The backup {Name} was written to {Folder} and verified.")]
    private partial void LogMade(string name, string folder);
}
