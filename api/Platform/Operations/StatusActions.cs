namespace Actors.Api.Operations;

/// <summary>The actions with which an administrator resolves a finding on the status page.</summary>
internal sealed class StatusActions(StatusStore store, ProcessStore processes, AuditTrail audit)
{
    public Task<BackupInfo> RecordBackupAsync(Caller caller, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, "", () => store.RecordBackupAsync(caller.Name, cancellationToken));

    public Task ForgetProcessAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, name, () => processes.DeleteAsync(name, cancellationToken));
}
