namespace Actors.Api.Permits;

/// <summary>The endpoints for department statistics, monthly reports and the log of validity checks.</summary>
internal static class ReportEndpoints
{
    private const int MaxMonths = 60;

    public static void MapReports(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/permits/overview", GetOverviewAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("permitsOverview")
            .WithSummary(
                "Returns each department's pending dossiers and open alerts, "
                    + "and its decisions and processing times of the last seven days."
            )
            .Produces<PermitsOverview>();
        app.MapGet("/api/permits/reports", ListAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("listReports")
            .WithSummary("Lists monthly reports by month and department. Defaults to the last twelve months.")
            .Produces<ReportPage>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/permits/checks", ListChecksAsync)
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("listPermitChecks")
            .WithSummary("Lists permit validity checks and their callers, newest first.")
            .Produces<LookupPage>();
    }

    private static async Task<PermitsOverview> GetOverviewAsync(
        Caller caller,
        PermitService permits,
        CancellationToken cancellationToken
    )
    {
        var dashboard = await permits.GetOverviewAsync(caller, cancellationToken);
        return new PermitsOverview(dashboard.Groups, dashboard.From, dashboard.To, permits.DownloadsPath);
    }

    private static async Task<ReportPage> ListAsync(
        Caller caller,
        PermitService permits,
        WorkCalendar calendar,
        TimeProvider time,
        string? from,
        string? until,
        CancellationToken cancellationToken
    )
    {
        var current = calendar.GetMonth(time.GetUtcNow());
        if (
            ParseMonth(from, current.AddMonths(-12)) is not { } first
            || ParseMonth(until, current) is not { } last
            || last < first
            || last > first.AddMonths(MaxMonths)
        )
        {
            throw new ProblemException(
                Problem.Invalid,
                $"'from' and 'until' must be months such as 2026-01, in order and at most {MaxMonths} months apart."
            );
        }

        return new ReportPage(await permits.ListReportsAsync(caller, first, last, cancellationToken));
    }

    private static async Task<LookupPage> ListChecksAsync(
        Caller caller,
        PermitService permits,
        long? number,
        long? before,
        CancellationToken cancellationToken,
        int limit = 100
    )
    {
        limit = Math.Clamp(limit, 1, 1_000);
        var page = await permits.ListChecksAsync(caller, number, before, limit, cancellationToken);
        return new LookupPage([.. page.Select(row => row.Lookup)], page.Length < limit ? null : page[^1].Position);
    }

    private static DateOnly? ParseMonth(string? text, DateOnly defaultMonth)
    {
        if (text is null)
        {
            return defaultMonth;
        }

        return DateOnly.TryParseExact(text, "yyyy-MM", out var month) ? month : null;
    }
}

/// <summary>The statistics of each department, ordered by department id.</summary>
/// <param name="From">The first day of the seven-day period.</param>
/// <param name="To">The last day of the period.</param>
/// <param name="Downloads">The base path of the workbook downloads.</param>
internal sealed record PermitsOverview(
    ImmutableArray<GroupDashboard> Groups,
    DateOnly From,
    DateOnly To,
    string Downloads
);

/// <summary>Monthly reports, ordered by month and department.</summary>
internal sealed record ReportPage(IReadOnlyList<ReportBody> Items);

/// <summary>A monthly report.</summary>
/// <param name="Month">The month, such as <c>2026-01</c>.</param>
/// <param name="Revision">Starts at 1 and increases each time the content changes.</param>
/// <param name="MailedAt">When this revision was emailed, or null.</param>
/// <param name="AcceptedLong">The number of permits accepted for 91 days or more.</param>
/// <param name="AcceptedShort">The number of permits accepted for a shorter period or without dates.</param>
/// <param name="Filed">The number of dossiers dismissed without a decision.</param>
/// <param name="Url">The download URL of the Excel workbook.</param>
internal sealed record ReportBody(
    DossierGroup Group,
    string Month,
    int Revision,
    DateTimeOffset ComputedAt,
    DateTimeOffset? MailedAt,
    int AcceptedLong,
    int AcceptedShort,
    int Refused,
    int Filed,
    string Url
)
{
    public static ReportBody From(StoredReport stored, string prefix)
    {
        var report = stored.Report;
        var group = Uri.EscapeDataString(report.Group.Id);
        var url = $"{prefix}/monthly-reports/{report.Month.Year}/{report.Month.Month}/{group}/download";
        return new(
            report.Group,
            $"{report.Month:yyyy-MM}",
            stored.Revision,
            stored.ComputedAt,
            stored.MailedAt,
            report.AcceptedLong.Keys.Length,
            report.AcceptedShort.Keys.Length,
            report.Refused.Keys.Length,
            report.Filed.Keys.Length,
            url
        );
    }
}

/// <summary>A page of validity checks, newest first.</summary>
/// <param name="Before">The value to pass as <c>before</c> for the next page, or null on the last page.</param>
internal sealed record LookupPage(IReadOnlyList<PermitLookup> Items, long? Before);

/// <summary>The endpoints that list and start scheduled jobs.</summary>
internal static class ScheduleEndpoints
{
    public static void MapSchedules(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/schedules", ListAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("listSchedules")
            .WithSummary("Lists the schedules with their next run time and recent runs.")
            .Produces<IReadOnlyList<ScheduleBody>>();
        app.MapPost("/api/schedules/{name}/run", RunAsync)
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("runSchedule")
            .WithSummary("Starts a scheduled job now, unless it is already running.")
            .Produces<StartedRunBody>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static Task<IReadOnlyList<ScheduleBody>> ListAsync(
        Caller caller,
        PermitService permits,
        CancellationToken cancellationToken
    ) => permits.ListSchedulesAsync(caller, cancellationToken);

    private static async Task<IResult> RunAsync(Caller caller, PermitService permits, string name) =>
        Results.Accepted("/api/schedules", new StartedRunBody(await permits.RunScheduleAsync(caller, name)));
}

/// <summary>A schedule.</summary>
/// <param name="Cron">
/// A six-field cron expression (second, minute, hour, day, month, day of week), or <c>-</c> for never.
/// </param>
/// <param name="Next">When the next run is due, or null if none is scheduled.</param>
/// <param name="LastSuccess">When the last successful run started, or null.</param>
/// <param name="Runs">The last 20 runs, newest first.</param>
internal sealed record ScheduleBody(
    string Name,
    string Cron,
    bool Running,
    DateTimeOffset? Next,
    DateTimeOffset? LastSuccess,
    ImmutableArray<ScheduleRun> Runs
);

/// <summary>The id of the run that was started or is already in progress.</summary>
internal sealed record StartedRunBody(Guid Run);

/// <summary>
/// The staff routes of the legacy back office, under <c>/api/{prefix}</c>. Unlike the originals, they require a token.
/// Downloads also accept it as the HTTP Basic password, so that they work in a browser.
/// </summary>
internal static class LegacyPermitEndpoints
{
    public static void MapLegacyPermitRoutes(this IEndpointRouteBuilder app, string prefix)
    {
        var legacy = app.MapGroup("/api/" + prefix);
        legacy
            .MapGet("alerts/download", DownloadAlerts)
            .RequireScope(Scopes.PermitsRead)
            .WithBasicChallenge()
            .WithName("downloadAlerts")
            .WithSummary("Downloads the open alerts as an Excel workbook.")
            .Produces(StatusCodes.Status200OK, contentType: Workbook.ContentType);
        legacy
            .MapPost("alerts/sync-all", (Caller caller, PermitService permits) =>
                LaunchAsync(caller, permits, PermitJobs.Alerts, "[Alerts] Global synchronisation launched")
            )
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("syncAlerts")
            .WithSummary("Re-evaluates alerts for all dossiers.")
            .Produces<MessageBody>();
        legacy
            .MapDelete("alerts", DeleteAsync)
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("deleteAlerts")
            .WithSummary(
                "Deletes all alerts and their comments. The next evaluation reopens those whose cause persists."
            )
            .Produces<MessageBody>();
        legacy
            .MapPost("monthly-reports/sync-all", (Caller caller, PermitService permits) =>
                LaunchAsync(caller, permits, PermitJobs.AllReports, "[Monthly Reports] Global synchronisation launched")
            )
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("syncReports")
            .WithSummary("Recomputes all monthly reports.")
            .Produces<MessageBody>();
        legacy
            .MapGet("monthly-reports/{year}/{month}/{group}/download", DownloadReportAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithBasicChallenge()
            .WithName("downloadReport")
            .WithSummary("Downloads a monthly report as an Excel workbook, computing it first if necessary.")
            .Produces(StatusCodes.Status200OK, contentType: Workbook.ContentType)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static IResult DownloadAlerts(Caller caller, PermitService permits, CancellationToken cancellationToken)
    {
        var open = permits.OpenAlertsAsync(caller, cancellationToken).SelectMany(page => page);
        return Results.Stream(
            output => AlertSheet.WriteAsync(open, output, cancellationToken),
            Workbook.ContentType,
            AlertSheet.FileName
        );
    }

    private static async Task<MessageBody> LaunchAsync(
        Caller caller,
        PermitService permits,
        string schedule,
        string message
    )
    {
        await permits.RunScheduleAsync(caller, schedule);
        return new MessageBody(message);
    }

    private static async Task<MessageBody> DeleteAsync(
        Caller caller,
        PermitService permits,
        CancellationToken cancellationToken
    ) => new($"{await permits.DeleteAlertsAsync(caller, cancellationToken)} alerts deleted!");

    private static async Task<IResult> DownloadReportAsync(
        Caller caller,
        PermitService permits,
        string year,
        string month,
        string group,
        CancellationToken cancellationToken
    )
    {
        if (!DateOnly.TryParseExact($"{year}-{month.PadLeft(2, '0')}", "yyyy-MM", out var reportMonth))
        {
            throw new ProblemException(PermitProblems.ReportUnknown, "Specify a year and a month, such as 2026/1.");
        }

        var report = await permits.GetReportAsync(caller, group, reportMonth, cancellationToken);
        return Results.Stream(
            output => ReportSheet.WriteAsync(report, output, cancellationToken),
            Workbook.ContentType,
            ReportSheet.GetFileName(report.Report)
        );
    }
}

/// <summary>A confirmation message, in the legacy format.</summary>
internal sealed record MessageBody(string Message);
