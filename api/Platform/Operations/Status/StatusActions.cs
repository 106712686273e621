namespace Actors.Api.Operations;

/// <summary>The actions with which an administrator resolves a finding on the status page.</summary>
internal sealed class StatusActions(
    StatusStore store,
    ProcessStore processes,
    DateGuard dates,
    StaffActions actions,
    TimeProvider time
)
{
    public Task<BackupInfo> RecordBackupAsync(Caller caller, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.RecordBackup, Scopes.Admin, "", () =>
            store.RecordBackupAsync(caller.Name, cancellationToken)
        );

    /// <summary>
    /// Resumes retention. The caller states the date, so that a wrong clock cannot be confirmed unseen.
    /// </summary>
    /// <exception cref="ProblemException">The date is not that of the server.</exception>
    public Task ConfirmDateAsync(Caller caller, DateOnly? date, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.ConfirmDate, Scopes.Admin, $"{date:yyyy-MM-dd}", async () =>
        {
            var today = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
            if (date is not { } stated || Math.Abs(stated.DayNumber - today.DayNumber) > 1)
            {
                throw ProblemException.ForField(
                    "date",
                    Translatable(
                        "That is not the server’s date. If you entered today’s date, correct the server’s clock."
                    )
                );
            }

            await dates.ConfirmAsync(cancellationToken);
            return true;
        });

    public Task ForgetProcessAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.ForgetProcess, Scopes.Admin, name, () =>
            processes.DeleteAsync(name, cancellationToken)
        );
}
