using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Permits;

/// <summary>The endpoints that list and start scheduled jobs.</summary>
internal static class ScheduleEndpoints
{
    public static void MapSchedules(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/schedules", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listSchedules")
            .WithSummary("Lists the scheduled jobs with their next run time and recent runs.");
        app.MapPost("/api/schedules/{id}/run", RunAsync)
            .AsLongRunning()
            .RequireScope(PermitScopes.Admin)
            .WithName("runSchedule")
            .WithAuditAction(PermitAudit.RunSchedule)
            .WithSummary(
                "Starts a scheduled job now, unless it is already running. `alerts` re-evaluates the alerts of all "
                    + "dossiers, and `all-reports` recomputes all monthly reports."
            );
        app.MapGet("/api/schedules/{id}/runs/{runId}", GetRunAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("getScheduleRun")
            .WithSummary("Returns a run of a scheduled job. It is finished once `ended` is set.");
    }

    private static async Task<ListPage<ScheduleResponse>> ListAsync(
        HttpContext http,
        Caller caller,
        PermitScheduleService scheduleService,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    )
    {
        var language = http.GetStaffLanguage();
        var schedules = await scheduleService.ListSchedulesAsync(caller, cancellationToken);
        return schedules
            .Page(query)
            .Select(schedule => schedule with { Runs = [.. schedule.Runs.Select(run => Translate(run, language))] });
    }

    private static async Task<Accepted<StartedRunResponse>> RunAsync(
        Caller caller,
        PermitScheduleService schedules,
        string id
    )
    {
        var runId = await schedules.RunScheduleAsync(caller, id);
        return TypedResults.Accepted($"/api/schedules/{id}/runs/{runId}", new StartedRunResponse(runId));
    }

    private static async Task<ScheduleRun> GetRunAsync(
        HttpContext http,
        Caller caller,
        PermitScheduleService schedules,
        string id,
        Guid runId,
        CancellationToken cancellationToken
    )
    {
        var run = await schedules.GetRunAsync(caller, id, runId, cancellationToken);
        return Translate(run, http.GetStaffLanguage());
    }

    private static ScheduleRun Translate(ScheduleRun run, Language language) =>
        run with
        {
            Error = run.Error is null ? null : language.Translate(RunErrorTexts.Describe(run.Error)),
            Note = run.Note is null ? null : language.Translate(RunNoteTexts.Describe(run.Note)),
        };
}

/// <summary>The id of the run that was started or is already in progress.</summary>
internal sealed record StartedRunResponse(Guid Id);
