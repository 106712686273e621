namespace Actors.Storage;

/// <summary>Lists and adds to the backups that Actors keeps of this installation, with either database.</summary>
public abstract class BackupCatalog
{
    /// <summary>The folder of this process, or null if it makes no backups.</summary>
    public abstract BackupFolder? Folder { get; }

    /// <summary>Why the last backup failed, if only this process knows that. It needs no database.</summary>
    public abstract string? LocalProblem { get; }

    public abstract Task<BackupState> ReadAsync(CancellationToken cancellationToken);

    /// <summary>Makes and verifies a backup, and updates the list of erasures beside it.</summary>
    /// <param name="unlessMadeSince">The time from which another process's backup is enough, or null.</param>
    /// <returns>Null if the backup is left to another process.</returns>
    /// <exception cref="IOException">No backup was made. The message says why.</exception>
    public abstract Task<StoredBackup?> TryMakeAsync(
        BackupReason reason,
        DateTimeOffset? unlessMadeSince,
        CancellationToken cancellationToken
    );

    /// <summary>Updates the list of erasures beside the backups, and returns it.</summary>
    /// <exception cref="IOException">The list could not be written.</exception>
    public abstract Task<IReadOnlyList<KnownErasure>> UpdateErasuresAsync(CancellationToken cancellationToken);
}

/// <summary>The backups of this installation, as one process sees them.</summary>
/// <param name="Own">Those in the folder of this process, in the order of <see cref="BackupFolder.List"/>.</param>
/// <param name="NewerElsewhere">The cluster's last backup, if it is in a folder that this process cannot read.</param>
/// <param name="ClusterProblem">Why the cluster's last backup failed, or null.</param>
public sealed record BackupState(IReadOnlyList<StoredBackup> Own, ClusterBackup? NewerElsewhere, string? ClusterProblem)
{
    /// <summary>When the newest backup was made, or null if there is none.</summary>
    public DateTimeOffset? NewestAt => NewerElsewhere?.MadeAt ?? (Own is [var newest, ..] ? newest.MadeAt : null);

    internal bool HasBackupSince(DateTimeOffset since, DateTimeOffset now) =>
        NewestAt is { } newest && newest >= since && !newest.IsMisdated(now);
}

/// <summary>The last backup that any process of a cluster has made.</summary>
/// <param name="IsOnLocalDisk">The result of <see cref="BackupFolder.IsOnDataDisk"/> in that process.</param>
public sealed record ClusterBackup(DateTimeOffset MadeAt, string Machine, string Folder, bool IsOnLocalDisk)
{
    /// <summary>Whether an API process encrypted it, which shows that the operator wants no backup in clear.</summary>
    public bool IsEncryptedByApi { get; init; }
}
