namespace Actors.Api.Permits;

/// <summary>How the departments do: now, and by month.</summary>
internal static class ReportEndpoints
{
    private const int MostMonths = 60;

    public static void MapReports(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/permits/overview", OverviewAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("permitsOverview")
            .WithSummary(
                "By department: dossiers that wait, those decided in the last seven days and how long they took, open alerts."
            )
            .Produces<PermitsOverview>();
        app.MapGet("/api/permits/reports", ListAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("listReports")
            .WithSummary("Monthly reports by month and department; the last twelve months when none are named.")
            .Produces<ReportPage>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/permits/checks", ChecksAsync)
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("listPermitChecks")
            .WithSummary("Who checked which permit, the latest first.")
            .Produces<LookupPage>();
    }

    private static async Task<PermitsOverview> OverviewAsync(
        Caller caller,
        PermitService permits,
        CancellationToken cancellationToken
    )
    {
        var dashboard = await permits.GetOverviewAsync(caller, cancellationToken);
        return new PermitsOverview(dashboard.Groups, dashboard.From, dashboard.To, permits.Downloads);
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
        var current = calendar.MonthOf(time.GetUtcNow());
        if (
            Month(from, current.AddMonths(-12)) is not { } first
            || Month(until, current) is not { } last
            || last < first
            || last > first.AddMonths(MostMonths)
        )
        {
            throw new ProblemException(
                Problem.Invalid,
                $"from and until are months such as 2026-01, {MostMonths} at most."
            );
        }

        return new ReportPage(await permits.ListReportsAsync(caller, first, last, cancellationToken));
    }

    private static async Task<LookupPage> ChecksAsync(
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
        return new LookupPage([.. page.Select(placed => placed.Lookup)], page.Length < limit ? null : page[^1].Place);
    }

    private static DateOnly? Month(string? text, DateOnly otherwise) =>
        text is null ? otherwise
        : DateOnly.TryParseExact(text, "yyyy-MM", out var month) ? month
        : null;
}

/// <summary>How the departments do, by their ids.</summary>
/// <param name="From">The first of the seven days that are counted.</param>
/// <param name="To">The last of them.</param>
/// <param name="Downloads">Below which address the workbooks are.</param>
internal sealed record PermitsOverview(
    ImmutableArray<GroupDashboard> Groups,
    DateOnly From,
    DateOnly To,
    string Downloads
);

/// <summary>Monthly reports, by month and department.</summary>
internal sealed record ReportPage(IReadOnlyList<ReportBody> Items);

/// <summary>A monthly report.</summary>
/// <param name="Month">The month, such as <c>2026-01</c>.</param>
/// <param name="Revision">One more for each that says something else.</param>
/// <param name="MailedAt">When this revision was mailed, or null.</param>
/// <param name="AcceptedLong">Accepted for more than three months.</param>
/// <param name="AcceptedShort">Accepted for less.</param>
/// <param name="Filed">Filed without a decision.</param>
/// <param name="Url">The workbook.</param>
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
    public static ReportBody Of(StoredReport stored, string prefix)
    {
        var report = stored.Report;
        var url =
            $"{prefix}/monthly-reports/{report.Month.Year}/{report.Month.Month}/{Uri.EscapeDataString(report.Group.Id)}/download";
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

/// <summary>Who checked permits, the latest first.</summary>
/// <param name="Before">What to send as <c>before</c> for the next page; null on the last.</param>
internal sealed record LookupPage(IReadOnlyList<PermitLookup> Items, long? Before);

/// <summary>What runs by itself, and what it did.</summary>
internal static class ScheduleEndpoints
{
    public static void MapSchedules(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/schedules", ListAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("listSchedules")
            .WithSummary("Schedules, when they run next, and their last runs.")
            .Produces<IReadOnlyList<ScheduleBody>>();
        app.MapPost("/api/schedules/{name}/run", RunAsync)
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("runSchedule")
            .WithSummary("Runs a schedule now, unless it runs already.")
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
/// <param name="Cron">When it runs: seconds, minutes, hours, days, months, days of the week; <c>-</c> for never.</param>
/// <param name="LastSuccess">Up to when its work is done, or null.</param>
/// <param name="Runs">Its last runs, the latest first.</param>
internal sealed record ScheduleBody(
    string Name,
    string Cron,
    bool Running,
    DateTimeOffset? Next,
    DateTimeOffset? LastSuccess,
    ImmutableArray<ScheduleRun> Runs
);

/// <summary>A run that began.</summary>
internal sealed record StartedRunBody(Guid Run);

/// <summary>The staff's routes of seed 002, below its prefix. They need a token now, which may be the password of a browser's own dialog.</summary>
internal static class SeedEndpoints
{
    public static void MapSeedRoutes(this IEndpointRouteBuilder app, string prefix)
    {
        var seed = app.MapGroup("/api/" + prefix);
        seed.MapGet("alerts/download", DownloadAlerts)
            .RequireScope(Scopes.PermitsRead)
            .AsksForPassword()
            .WithName("downloadAlerts")
            .WithSummary("Open alerts as a workbook.")
            .Produces(StatusCodes.Status200OK, contentType: Workbook.ContentType);
        seed.MapPost("alerts/sync-all", (Caller caller, PermitService permits) =>
                LaunchAsync(caller, permits, PermitJobs.Alerts, "[Alerts] Global synchronisation launched")
            )
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("syncAlerts")
            .WithSummary("Has every dossier looked at.")
            .Produces<MessageBody>();
        seed.MapDelete("alerts", DeleteAsync)
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("deleteAlerts")
            .WithSummary(
                "Forgets all alerts with what was noted; those whose cause lasts come again when the dossiers are looked at."
            )
            .Produces<MessageBody>();
        seed.MapPost("monthly-reports/sync-all", (Caller caller, PermitService permits) =>
                LaunchAsync(caller, permits, PermitJobs.AllReports, "[Monthly Reports] Global synchronisation launched")
            )
            .RequireScope(Scopes.PermitsAdmin)
            .WithName("syncReports")
            .WithSummary("Makes all monthly reports anew.")
            .Produces<MessageBody>();
        seed.MapGet("monthly-reports/{year}/{month}/{group}/download", DownloadReportAsync)
            .RequireScope(Scopes.PermitsRead)
            .AsksForPassword()
            .WithName("downloadReport")
            .WithSummary("A month's report as a workbook; made now when it was not made yet.")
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
        var report = DateOnly.TryParseExact($"{year}-{month.PadLeft(2, '0')}", "yyyy-MM", out var key)
            ? await permits.GetReportAsync(caller, group, key, cancellationToken)
            : throw new ProblemException(PermitProblems.ReportUnknown, "Reports are of months, such as 2026/1.");
        return Results.Stream(
            output => ReportSheet.WriteAsync(report, output, cancellationToken),
            Workbook.ContentType,
            ReportSheet.FileName(report.Report)
        );
    }
}

/// <summary>The seed's answer to what it does in the background.</summary>
internal sealed record MessageBody(string Message);
