namespace Actors.Api.Operations;

/// <summary>Stores the periods of <see cref="FindingLedger"/>. While nothing changes, it rarely writes.</summary>
internal sealed class FindingRecorder(
    FindingLedger ledger,
    FindingPeriodStore store,
    DateGuard dates,
    TimeProvider time,
    ILogger<FindingRecorder> logger
) : PeriodicService(TimeSpan.FromSeconds(5), time, logger)
{
    /// <summary>How often lasting findings are stored again. If a process stops, their end is this precise.</summary>
    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromMinutes(5);

    private long? _refreshedTimestamp;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var completeAt = ledger.CompleteAt;
        var isRefreshDue = _refreshedTimestamp is not { } last || Time.GetElapsedTime(last) >= s_refreshInterval;
        var periods = ledger.ListUnsaved(withLasting: isRefreshDue);
        try
        {
            if (periods.Count > 0)
            {
                await store.SaveAsync(periods, cancellationToken);
                ledger.MarkSaved(periods);
            }

            if (isRefreshDue && completeAt is { } now)
            {
                // A restart often ends a finding. If another process still has it, its next refresh reopens the period.
                var unseenSince = _refreshedTimestamp is null ? now : now - (3 * s_refreshInterval);
                await store.EndAbandonedAsync(unseenSince, now, cancellationToken);
                if (await dates.FindDoubtAsync(cancellationToken) is null)
                {
                    await store.DeleteOldAsync(now, cancellationToken);
                }

                _refreshedTimestamp = Time.GetTimestamp();
            }
        }
        catch (DependencyUnavailableException)
        {
            // The outage is a finding too. The ledger keeps it until the database is back.
        }
    }
}
