using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>
/// Applies <see cref="TallyingRetention"/> every hour. Deleting scans preserves check-in states, counts and totals.
/// </summary>
internal sealed partial class LogRetention(
    LogRetentionStore scans,
    EntryRulesCache rules,
    AttendancePreserver preserver,
    CampaignRetention campaigns,
    SignUpRetention signUps,
    LostTicketStore lostTickets,
    ErasureRepeater erasureRepeater,
    ImportJournalStore importJournal,
    BulkActionRetention bulkActions,
    ShopScanStore shopScans,
    RetentionPeriods periods,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<LogRetention> logger
) : RetentionJob(scheduler, time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => preserver.StoreVisitorsAsync(cancellationToken),
                () => erasureRepeater.RepeatAsync(cancellationToken),
                () => campaigns.ApplyAsync(cancellationToken),
                () => signUps.ApplyAsync(cancellationToken),
                () => DeleteLostTicketsAsync(cancellationToken),
                () => importJournal.DeleteObsoleteAsync(cancellationToken),
                () => bulkActions.ApplyAsync(cancellationToken),
                () => DeleteScansAsync(cancellationToken),
            ],
            cancellationToken
        );

    private async Task DeleteLostTicketsAsync(CancellationToken cancellationToken)
    {
        var cutoff = await periods.GetCutoffAsync(TallyingRetention.Campaigns, cancellationToken);
        await lostTickets.DeleteObsoleteAsync(cutoff, Time.GetUtcNow(), cancellationToken);
    }

    private async Task DeleteScansAsync(CancellationToken cancellationToken)
    {
        var period = await periods.GetScanLogPeriodAsync(cancellationToken);
        var deleted = await scans.DeleteBeforeAsync(
            Time.GetUtcNow() - period,
            campaign => rules.GetAsync(campaign).AsTask(),
            cancellationToken
        );
        if (deleted > 0)
        {
            LogDeleted(Logger, deleted, period);
            await shopScans.DeleteObsoleteAsync(Time.GetUtcNow() - period, cancellationToken);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Deleted {Count} events that were received more than {Retention} ago."
    )]
    private static partial void LogDeleted(ILogger logger, long count, TimeSpan retention);
}
