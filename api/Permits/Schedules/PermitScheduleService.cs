namespace Actors.Api.Permits;

/// <summary>Lists and starts the scheduled jobs for staff.</summary>
internal sealed class PermitScheduleService(IGrainFactory grains, ScheduleRunStore runs, StaffActions actions)
{
    private const int MaxListedRuns = 20;

    /// <summary>Returns the scheduled jobs with their next run time and recent runs.</summary>
    public async Task<IReadOnlyList<ScheduleResponse>> ListSchedulesAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Read);
        return await Task.WhenAll(
            PermitJobs.AllJobNames.Select(async name =>
            {
                var info = await grains.GetPermitJobGrain(name).GetAsync();
                return new ScheduleResponse(
                    name,
                    info.Cron,
                    info.IsRunning,
                    info.Next,
                    info.LastSuccess,
                    await runs.ListAsync(name, MaxListedRuns, cancellationToken)
                );
            })
        );
    }

    public async Task<ScheduleRun> GetRunAsync(
        Caller caller,
        string name,
        Guid runId,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Read);
        var run = await runs.FindAsync(runId, cancellationToken);
        return run?.Schedule == name ? run : throw new ProblemException(PermitProblems.RunUnknown);
    }

    /// <summary>Starts a scheduled job now, unless it is already running, and returns the id of the run.</summary>
    public Task<Guid> RunScheduleAsync(Caller caller, string name) =>
        actions.RunAsync(caller, PermitAudit.RunSchedule, PermitScopes.Admin, name, () =>
            PermitJobs.AllJobNames.Contains(name)
                ? grains.GetPermitJobGrain(name).RunNowAsync()
                : throw new ProblemException(
                    PermitProblems.ScheduleUnknown,
                    Translatable("Use one of: {names}.", string.Join(", ", PermitJobs.AllJobNames))
                )
        );
}
