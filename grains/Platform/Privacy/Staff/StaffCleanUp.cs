namespace Actors.Privacy;

/// <summary>Applies <see cref="StaffRetention"/> every hour, and deletes expired sessions and links.</summary>
internal sealed class StaffCleanUp(
    StaffLinkStore linkStore,
    StaffAccountDeleter deleter,
    PasskeyStore passkeys,
    SessionStore sessions,
    RetentionPeriods periods,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<StaffCleanUp> logger
) : RetentionJob(scheduler, time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => sessions.DeleteExpiredAsync(cancellationToken),
                () => passkeys.DeleteExpiredChallengesAsync(cancellationToken),
                () => linkStore.DeleteSpentLinksAsync(cancellationToken),
                () => ApplyAsync(StaffRetention.DeactivatedAccounts, deleter.DeleteDeactivatedAsync, cancellationToken),
                () => ApplyAsync(StaffRetention.Invitations, deleter.DeleteUnacceptedAsync, cancellationToken),
            ],
            cancellationToken
        );

    private async Task ApplyAsync(
        RetentionRule rule,
        Func<DateTimeOffset, CancellationToken, Task> deleteBefore,
        CancellationToken cancellationToken
    )
    {
        var cutoff = await periods.GetCutoffAsync(rule, cancellationToken);
        await deleteBefore(cutoff, cancellationToken);
    }
}
