namespace Actors.Api.Permits;

/// <summary>The endpoints that list and start scheduled jobs.</summary>
internal static class ScheduleEndpoints
{
    public static void MapSchedules(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/schedules", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listSchedules")
            .WithSummary("Lists the scheduled jobs with their next run time and recent runs.")
            .Produces<IReadOnlyList<ScheduleResponse>>();
        app.MapPost("/api/schedules/{name}/run", RunAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("runSchedule")
            .WithSummary("Starts a scheduled job now, unless it is already running.")
            .Produces<StartedRunResponse>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IReadOnlyList<ScheduleResponse>> ListAsync(
        HttpContext http,
        Caller caller,
        PermitScheduleService scheduleService,
        CancellationToken cancellationToken
    )
    {
        var language = http.GetStaffLanguage();
        var schedules = await scheduleService.ListSchedulesAsync(caller, cancellationToken);
        return [.. schedules.Select(schedule => schedule with { Runs = [.. schedule.Runs.Select(TranslateError)] })];

        ScheduleRun TranslateError(ScheduleRun run) =>
            run.Error is null ? run : run with { Error = language.Translate(RunErrorTexts.Describe(run.Error)) };
    }

    private static async Task<IResult> RunAsync(Caller caller, PermitScheduleService schedules, string name) =>
        Results.Accepted("/api/schedules", new StartedRunResponse(await schedules.RunScheduleAsync(caller, name)));
}

/// <summary>The id of the run that was started or is already in progress.</summary>
internal sealed record StartedRunResponse(Guid Run);
