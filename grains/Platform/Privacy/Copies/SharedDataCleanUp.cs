namespace Actors.Privacy;

/// <summary>Applies the retention periods of emails and API tokens every hour, and deletes old nonces.</summary>
internal sealed class SharedDataCleanUp(
    MailStore mails,
    TokenStore tokens,
    RetentionPeriods periods,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<SharedDataCleanUp> logger
) : RetentionJob(scheduler, time, logger)
{
    internal Task ApplyRulesAsync(CancellationToken cancellationToken)
    {
        return FanOut.RunStepsAsync(
            [
                () => ApplyAsync(SharedRetention.Mail, DeleteFinishedMailAsync),
                () => ApplyAsync(SharedRetention.UnsentMail, DeleteUnsentMailAsync),
                () => ApplyAsync(SharedRetention.InactiveTokens, tokens.AnonymizeInactiveAsync),
                () =>
                    Tables.DeleteInBatchesAsync(limit =>
                        mails.DeleteExpiredAsync(Time.GetUtcNow(), limit, cancellationToken)
                    ),
                () => mails.WakeMisdatedAsync(Time.GetUtcNow(), cancellationToken),
                () => tokens.DeleteExpiredNoncesAsync(cancellationToken),
            ],
            cancellationToken
        );

        async Task ApplyAsync(RetentionRule rule, Func<DateTimeOffset, CancellationToken, Task> apply)
        {
            var cutoff = await periods.GetCutoffAsync(rule, cancellationToken);
            await apply(cutoff, cancellationToken);
        }
    }

    protected override Task RunOnceAsync(CancellationToken cancellationToken) => ApplyRulesAsync(cancellationToken);

    private async Task DeleteFinishedMailAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        await Tables.DeleteInBatchesAsync(limit => mails.DeleteFinishedAsync(before, limit, cancellationToken));

    private async Task DeleteUnsentMailAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        await Tables.DeleteInBatchesAsync(limit => mails.DeleteUnsentAsync(before, limit, cancellationToken));
}
