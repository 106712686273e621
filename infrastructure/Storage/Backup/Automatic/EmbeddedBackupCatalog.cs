namespace Actors.Storage;

/// <summary>The backups of the embedded database. The folder is their only record.</summary>
internal sealed class EmbeddedBackupCatalog(BackupFolder folder, BackupMaker maker) : BackupCatalog
{
    public override BackupFolder Folder => folder;

    public override string? LocalProblem => maker.Problem;

    public override Task<BackupState> ReadAsync(CancellationToken cancellationToken) =>
        Task.FromResult(new BackupState(folder.ListOwn(), NewerElsewhere: null, ClusterProblem: null));

    public override async Task<StoredBackup?> TryMakeAsync(
        BackupReason reason,
        DateTimeOffset? unlessMadeSince,
        CancellationToken cancellationToken
    ) => await maker.MakeAsync(reason, cancellationToken);

    public override Task<IReadOnlyList<KnownErasure>> UpdateErasuresAsync(CancellationToken cancellationToken) =>
        Task.FromResult(folder.UpdateErasures());
}
