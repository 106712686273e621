namespace Actors.Storage;

/// <summary>The backups of a cluster, whose processes may or may not share their folder.</summary>
/// <remarks>
/// A lock in the database lets one process at a time make a backup. The database also holds the last success and the
/// last failure, so that every process reports the same, and none repeats a backup that it cannot see.
/// </remarks>
internal sealed class ClusterBackupCatalog(
    BackupOptions options,
    BackupSource source,
    BackupFolder folder,
    BackupMaker maker,
    IErasureSource erasures,
    Tables tables,
    SettingStore settings,
    TimeProvider time,
    NightlyBackup.Standby? standby = null
) : BackupCatalog
{
    public const string LastSetting = "cluster-backup";
    public const string FailureSetting = "cluster-backup-failure";

    internal const int BackupLockId = 1;
    private const int ErasuresLockId = 2;

    /// <summary>A nightly backup is retried every hour, so an older failure is of a process that has given up.</summary>
    private static readonly TimeSpan s_maxFailureAge = TimeSpan.FromDays(1);

    public override BackupFolder? Folder => options.HasFolder(source.ConnectionString) ? folder : null;

    public override string? LocalProblem => null;

    public override async Task<BackupState> ReadAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var own = await ListOwnAsync(cancellationToken);
        var last = await ReadSettingAsync<ClusterBackup>(LastSetting, cancellationToken);
        var failure = await ReadSettingAsync<Failure>(FailureSetting, cancellationToken);
        var problem = failure is not null && (now - failure.At).Duration() < s_maxFailureAge ? failure.Reason : null;
        var state = new BackupState(own, NewerElsewhere: null, problem);
        if (last is null || last.MadeAt.IsMisdated(now) || state.HasBackupSince(last.MadeAt, now))
        {
            return state;
        }

        // A backup that is missing from the folder in which it was made has been deleted.
        var wasMadeHere = last.Machine == Environment.MachineName && last.Folder == Folder?.FullPath;
        return wasMadeHere ? state : state with { NewerElsewhere = last };
    }

    public override async Task<StoredBackup?> TryMakeAsync(
        BackupReason reason,
        DateTimeOffset? unlessMadeSince,
        CancellationToken cancellationToken
    )
    {
        await using var backupLock = new PostgresBackupLock(source.ConnectionString!, BackupLockId);
        if (!await backupLock.TryAcquireAsync(cancellationToken))
        {
            return null;
        }

        var state = await ReadAsync(cancellationToken);
        if (unlessMadeSince is { } since && state.HasBackupSince(since, time.GetUtcNow()))
        {
            return null;
        }

        if (await WouldBypassEncryptionAsync(cancellationToken))
        {
            return null;
        }

        StoredBackup backup;
        try
        {
            folder.EnsureAvailable();
            await UpdateErasuresAsync(cancellationToken);
            backup = await maker.MakeAsync(reason, cancellationToken);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            var failure = new Failure(time.GetUtcNow(), $"{Environment.MachineName}: {exception.Message}");
            await SaveSettingAsync(FailureSetting, failure, cancellationToken);
            throw new IOException(exception.Message, exception);
        }

        var made = new ClusterBackup(backup.MadeAt, Environment.MachineName, folder.FullPath, folder.IsOnDataDisk())
        {
            IsEncryptedByApi = standby is null && options.Passphrase is not null,
        };
        await SaveSettingAsync(LastSetting, made, cancellationToken);
        await SaveSettingAsync<Failure>(FailureSetting, value: null, cancellationToken);
        return backup;
    }

    public override async Task<IReadOnlyList<KnownErasure>> UpdateErasuresAsync(CancellationToken cancellationToken)
    {
        // Without the lock, a process could replace the list in a shared folder with an older one.
        await using var listLock = new PostgresBackupLock(source.ConnectionString!, ErasuresLockId);
        await listLock.AcquireAsync(cancellationToken);
        return folder.AddErasures(await erasures.ListAsync(cancellationToken));
    }

    /// <summary>A silo has settings of its own, and the operator may not expect it to need the passphrase.</summary>
    private async Task<bool> WouldBypassEncryptionAsync(CancellationToken cancellationToken) =>
        standby is not null
        && options.Passphrase is null
        && await ReadSettingAsync<ClusterBackup>(LastSetting, cancellationToken) is { IsEncryptedByApi: true };

    private async Task<IReadOnlyList<StoredBackup>> ListOwnAsync(CancellationToken cancellationToken)
    {
        if (Folder?.List() is not { Count: > 0 } all)
        {
            return [];
        }

        var identity = await InstallationIdentity.ReadAsync(tables, cancellationToken);
        return [.. all.Where(backup => identity.IsNamedBy(backup.Installation))];
    }

    private async Task<T?> ReadSettingAsync<T>(string name, CancellationToken cancellationToken)
        where T : class =>
        await settings.ReadAsync(name, cancellationToken) is { } json ? JsonSerializer.Deserialize<T>(json) : null;

    private Task SaveSettingAsync<T>(string name, T? value, CancellationToken cancellationToken)
        where T : class => settings.SaveAsync(name, JsonSerializer.SerializeToUtf8Bytes(value), cancellationToken);

    private sealed record Failure(DateTimeOffset At, string Reason);
}
