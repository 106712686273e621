using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Permits;

/// <summary>Reports the scheduled jobs whose last run failed.</summary>
internal sealed class ScheduleStatusCheck(ScheduleRunStore runs) : StatusCheck(order: 610, PermitsGrainModule.Product)
{
    public override IEnumerable<StatusGauge> Gauges =>
        [new("actors.permits.failed_schedules", "Schedules whose last run failed.", stored => GetFailed(stored).Count)];

    public override async Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken)
    {
        var failed = new List<string>();
        foreach (var schedule in PermitJobs.AllJobNames)
        {
            // Read two runs, because the newest may still be in progress.
            var latestRuns = await runs.ListAsync(schedule, 2, cancellationToken);
            var lastFinished = latestRuns.FirstOrDefault(run => run.Ended is not null);
            if (lastFinished?.Error is not null)
            {
                failed.Add(schedule);
            }
        }

        return stored.With(new ScheduleFailures(failed));
    }

    public override StatusRow DescribeQueue(StoredStatus? stored) =>
        new(
            Translatable("Schedules"),
            stored is null ? [] : [TranslatablePlural("{count} failing", "{count} failing", GetFailed(stored).Count)]
        );

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (GetFailed(stored).Count > 0)
        {
            yield return Findings.Create(
                StatusSubjects.Queues,
                Warning,
                GetFailed(stored).Contains(PermitJobs.FetchDossiersJob)
                    ? Translatable("Dossiers could not be fetched from their source.")
                    : Translatable("A schedule has failed."),
                Translatable("See Permits › Options › Schedules for the cause."),
                string.Join(", ", GetFailed(stored))
            );
        }
    }

    private static IReadOnlyList<string> GetFailed(StoredStatus stored) =>
        stored.Get<ScheduleFailures>().FailedSchedules;
}

/// <summary>The failed schedules, as a part of <see cref="StoredStatus"/>.</summary>
/// <param name="FailedSchedules">The names of the scheduled permit jobs whose last run failed.</param>
internal sealed record ScheduleFailures(IReadOnlyList<string> FailedSchedules);
