using Actors.Privacy;

namespace Actors.Permits;

/// <summary>An hourly job that applies the rules of <see cref="PermitRetention"/>.</summary>
/// <remarks>It is not one of the <see cref="PermitJobs"/>, because their schedules can be switched off.</remarks>
internal sealed class PermitCleanUp(
    IGrainFactory grains,
    DossierQueries dossiers,
    PermitStore permits,
    ReportStore reports,
    ScheduleRunStore runs,
    PermitReminderStore reminders,
    WorkCalendar calendar,
    RetentionPeriods periods,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<PermitCleanUp> logger
) : RetentionJob(scheduler, time, logger)
{
    /// <summary>
    /// How long a dossier is kept after it changed, even if its period has ended. This leaves time to lengthen the
    /// periods after an import of old dossiers.
    /// </summary>
    private static readonly TimeSpan s_gracePeriod = TimeSpan.FromDays(7);

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => DeleteOldLogsAsync(cancellationToken),
                () => reminders.SettleAsync(calendar.GetLocalDate(Time.GetUtcNow()), cancellationToken),
                () => ExpireDossiersAsync(cancellationToken),
                () => RemoveMissingKeysFromReportsAsync(cancellationToken),
            ],
            cancellationToken
        );

    private async Task DeleteOldLogsAsync(CancellationToken cancellationToken)
    {
        var checkedAt = await periods.GetCutoffAsync(PermitRetention.Lookups, cancellationToken);
        await Tables.DeleteInBatchesAsync(limit => permits.DeleteOldLookupsAsync(checkedAt, limit, cancellationToken));

        var startedAt = await periods.GetCutoffAsync(PermitRetention.Runs, cancellationToken);
        await Tables.DeleteInBatchesAsync(limit => runs.DeleteOldAsync(startedAt, limit, cancellationToken));
    }

    private async Task ExpireDossiersAsync(CancellationToken cancellationToken)
    {
        ActorContext.SetOperation(ParentOperation.BulkAction);
        var cutoffs = new DossierCutoffs(
            Time.GetUtcNow() - s_gracePeriod,
            await periods.GetCutoffAsync(PermitRetention.OpenDossiers, cancellationToken),
            await periods.GetCutoffAsync(PermitRetention.DecidedDossiers, cancellationToken)
        );
        await KeysetPaging.FanOutAsync(
            dossiers.ReadExpiredPagesAsync(cutoffs, cancellationToken),
            FanOut.DefaultLimit,
            async dossier =>
            {
                var grain = grains.GetDossierGrain(dossier.Key);
                await grain.ExpireAsync(dossier.Version).WaitAsync(cancellationToken);
                return true;
            },
            cancellationToken
        );
    }

    /// <summary>Removes the keys of expired dossiers, and of those that the source has deleted.</summary>
    private async Task RemoveMissingKeysFromReportsAsync(CancellationToken cancellationToken)
    {
        var outdated = new List<ReportKey>();
        await foreach (var report in reports.ReadAllAsync(cancellationToken))
        {
            var missing = await dossiers.FindMissingKeysAsync(report.GetKnownKeys(), cancellationToken);
            if (missing.Count > 0)
            {
                outdated.Add(new ReportKey(report.Group.Id, report.Month));
            }
        }

        await FanOut.ForEachSequentiallyAsync(
            outdated,
            report => grains.GetReportGrain(report).RemoveMissingKeysAsync().WaitAsync(cancellationToken),
            cancellationToken
        );
    }
}
