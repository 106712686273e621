using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Deletes what sign-up no longer needs, even if its event is never anonymised as a whole.</summary>
internal sealed class SignUpRetention(
    SignUpRecordStore records,
    MailboxQuotaStore quota,
    OutboxRetention outbox,
    RetentionPeriods periods
)
{
    public async Task ApplyAsync(CancellationToken cancellationToken)
    {
        var cutoff = await periods.GetCutoffAsync(TallyingRetention.Campaigns, cancellationToken);
        await records.DeleteObsoleteAsync(cutoff, cancellationToken);
        await outbox.ApplyAsync(cancellationToken);
        await quota.DeleteExpiredAsync(cancellationToken);
    }
}
