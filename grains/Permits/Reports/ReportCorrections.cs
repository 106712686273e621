namespace Actors.Permits;

/// <summary>Keeps the stored reports up to date, and emails their recipients the decisions that have changed.</summary>
public sealed class ReportCorrections(
    ReportStore reports,
    SettingStore settings,
    EarlierSourceDossiers sources,
    DossierSynchronizer synchronizer,
    IPermitMailer mails,
    IGrainFactory grains,
    TimeProvider time
)
{
    /// <summary>Half an hour after the default time of the monthly reports.</summary>
    internal const string Cron = "0 30 8 * * *";

    private const string SettingName = "permit-report-corrections";
    private const int AnnouncedMonths = 3;

    internal async Task<JobResult> CorrectAsync(DateOnly today, CancellationToken cancellationToken)
    {
        var first = FigurePeriod.OfMonth(today).From.AddMonths(-AnnouncedMonths);
        await RecomputeAsync(DateOnly.MinValue, first, cancellationToken);
        await ChangeAsync(first, (state, current) => state.WithCorrection(current, today), cancellationToken);
        return await SendUnsentAsync(cancellationToken);
    }

    /// <summary>Records the decisions of the reports that have just been emailed.</summary>
    internal Task RecordAsync(
        IReadOnlyList<MonthlyReport> mailed,
        DateOnly currentMonth,
        CancellationToken cancellationToken
    )
    {
        var first = currentMonth.AddMonths(-AnnouncedMonths);
        var reported = ListDecisions(mailed.Where(report => report.Month >= first));
        return ChangeAsync(
            first,
            (state, _) =>
                (state with { Known = state.Known.RemoveAll(known => known.Month < first) }).WithReported(reported),
            cancellationToken
        );
    }

    private static List<ReportedDecisions> ListDecisions(IEnumerable<MonthlyReport> reports) =>
        [
            .. reports
                .Where(report => report.Group.Id != ManualPermits.Group.Id && !SampleIds.IsSample(report.Group.Id))
                .Select(ReportedDecisions.From),
        ];

    /// <summary>Computes the stored reports from a month on again.</summary>
    /// <param name="first">From this month on, a department that has no report of a reported month gets one.</param>
    private async Task RecomputeAsync(DateOnly from, DateOnly first, CancellationToken cancellationToken)
    {
        var stored = await reports.ListKeysAsync(cancellationToken);
        var departments = await reports.ListDepartmentsAsync(cancellationToken);
        var labels = departments.ToDictionary(group => group.Id, group => group.Label);
        var real = stored.Where(key => key.Month >= from && !SampleIds.IsSample(key.Group)).ToList();
        var groups = labels.Keys.Where(group => group.Length > 0 && !SampleIds.IsSample(group));
        var missing = real.Select(key => key.Month)
            .Where(month => month >= first)
            .Distinct()
            .SelectMany(month => groups.Select(group => new ReportKey(group, month)));
        await FanOut.RunAndCountAsync(
            real.Union(missing).ToList(),
            FanOut.DefaultLimit,
            async key =>
            {
                // A department whose last dossier was deleted has its label only in its reports.
                var label = labels.GetValueOrDefault(key.Group)
                    ?? (await reports.ReadAsync(key.Group, key.Month, cancellationToken))?.Report.Group.Label;
                await grains.GetReportGrain(key).ComputeAsync(label ?? "");
                return true;
            },
            cancellationToken
        );
    }

    /// <summary>Changes the state, given the current decisions since a month.</summary>
    /// <remarks>
    /// On the first run, and after a first import or a change of source, the current decisions count as known. They
    /// differ for a reason that the office has caused itself.
    /// </remarks>
    private async Task ChangeAsync(
        DateOnly first,
        Func<CorrectionState, List<ReportedDecisions>, CorrectionState> change,
        CancellationToken cancellationToken
    )
    {
        var origins = await sources.DescribeOriginsAsync(cancellationToken);
        var isRead =
            !await synchronizer.HasSourceAsync(cancellationToken)
            || await synchronizer.FindReadUntilAsync(cancellationToken) is not null;
        var (before, _) = await ReadAsync(cancellationToken);
        if (before.Origins != origins)
        {
            await RecomputeAsync(first, first, cancellationToken);
        }

        var stored = await reports.ListAsync(first, DateOnly.MaxValue, cancellationToken);
        var current = ListDecisions(stored.Select(report => report.Report));
        await UpdateAsync(
            state =>
                change(
                    state.Origins == origins
                        ? state
                        : state with
                        {
                            Origins = isRead ? origins : null,
                            Known = [.. current],
                        },
                    current
                ),
            cancellationToken
        );
    }

    /// <summary>
    /// Queues the planned correction, also one that a crash interrupted. Without recipients, it is dropped.
    /// </summary>
    private async Task<JobResult> SendUnsentAsync(CancellationToken cancellationToken)
    {
        if (await ReadAsync(cancellationToken) is not ({ Unsent: { } correction }, _))
        {
            return new(Done: 0);
        }

        var isQueued = await mails.SendCorrectionAsync(correction, cancellationToken);
        if (isQueued)
        {
            await MarkMailedAsync(correction, cancellationToken);
        }

        await UpdateAsync(state => state with { Unsent = null }, cancellationToken);
        return isQueued ? new(correction.Changes.Length) : new(Done: 0, RunNote.NoReportRecipient);
    }

    private async Task MarkMailedAsync(ReportCorrection correction, CancellationToken cancellationToken)
    {
        foreach (var mailed in correction.Changes.Select(change => change.After))
        {
            // The report may have changed again since the correction was planned.
            if (
                await reports.ReadAsync(mailed.Group.Id, mailed.Month, cancellationToken) is { } stored
                && ReportedDecisions.From(stored.Report) == mailed
            )
            {
                await reports.MarkCorrectionMailedAsync(stored, time.GetUtcNow(), cancellationToken);
            }
        }
    }

    private async Task<(CorrectionState State, byte[] Stored)> ReadAsync(CancellationToken cancellationToken)
    {
        var stored = await settings.GetOrCreateAsync(
            SettingName,
            () => DossierCodec.Encode(CorrectionState.Initial),
            cancellationToken
        );
        return (DossierCodec.Decode<CorrectionState>(stored), stored);
    }

    /// <summary>
    /// The monthly job and the daily one can run at the same time, so a change is repeated after a conflict.
    /// </summary>
    private async Task UpdateAsync(Func<CorrectionState, CorrectionState> change, CancellationToken cancellationToken)
    {
        var isSaved = false;
        while (!isSaved)
        {
            var (state, stored) = await ReadAsync(cancellationToken);
            isSaved = await settings.TryReplaceAsync(
                SettingName,
                stored,
                DossierCodec.Encode(change(state)),
                cancellationToken
            );
        }
    }
}
