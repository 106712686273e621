using Actors.Spreadsheets;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Endpoints for a campaign's attendees, their scans and the attendance exports.</summary>
internal static class AttendanceEndpoints
{
    private const string FiltersDescription =
        "`type` is the ID of a ticket type. `zone` (an ID) and `day` (such as `2026-06-12`) select the attendees who "
        + "are entitled to enter there and then, and those who did. Statuses and first entries then refer to that zone "
        + "and day. A day is in the campaign's time zone, and ends at the zone's `dayEnds`. "
        + "`sessionId` selects the tickets for one session. Before the day that `attendance` gives as "
        + "`completeFrom`, a day or session leaves out the attendees whose check-in may have been deleted.";

    private const string PassDescription =
        "`pass` is `expiring` (the last day is within 30 days) or `expired`, and selects passes that are not revoked. ";

    private const string ExportStatusDescription =
        "`status` is `came` (the default, except with `pass`), `no-show`, `all`, or another status of the attendee "
        + "list. "
        + PassDescription;

    public static void MapAttendance(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Certificates");
        var read = campaign.MapGroup("").RequireCampaignScope(TallyScopes.Read);
        read.MapGet("certificates", ListCertificatesAsync)
            .WithName("listCertificates")
            .WithAuditAction(TallyAudit.ListCertificates)
            .WithSummary("Searches the campaign's attendees.")
            .WithDescription(
                "`status` is one of `expected` (never checked in), `came` (checked in at least once), `inside`, "
                    + "`left`, `blocked` (and never checked in), `revoked` or `no-show` (could have entered, but "
                    + "never checked in). Sort by `name`, `surname`, `status`, `firstEntry` or `type`. "
                    + "`finding` is the ID of a readiness finding. "
                    + PassDescription
                    + FiltersDescription
            );
        read.MapGet(
                "certificates/{certificateId}/scans",
                (
                    Caller caller,
                    AttendeeService people,
                    string slug,
                    string certificateId,
                    [AsParameters] ListQuery query,
                    HttpContext http
                ) => people.ListScansAsync(caller, slug, certificateId, query, http.RequestAborted)
            )
            .WithName("listScans")
            .WithAuditAction(TallyAudit.ViewAttendee)
            .WithSummary("Lists an attendee's scans, newest first, including scans of their earlier certificates.");
        read.MapGet("metadata-names", ListMetadataNamesAsync)
            .WithName("listMetadataNames")
            .WithSummary("Lists the metadata keys used by the 1,000 most recently changed certificates.");
        read.MapGet("attendance", GetAttendanceAsync)
            .WithName("getAttendance")
            .WithSummary("Returns attendance totals, arrivals per 15 minutes, and counts by zone, day and ticket type.")
            .WithDescription(FiltersDescription);
        read.MapGet("attendance.csv", ExportCsvAsync)
            .ProducesFile("text/csv")
            .WithName("exportAttendanceCsv")
            .WithAuditAction(TallyAudit.ExportAttendance)
            .WithSummary("Exports the attendance list as CSV.")
            .WithDescription(
                "`language` is any available language, such as `en` (the default) or `fr`. It also selects the "
                    + "delimiter: a comma in English, and a semicolon in languages that use a decimal comma. "
                    + ExportStatusDescription
                    + FiltersDescription
            );
        read.MapGet("stays.csv", ExportStaysAsync)
            .ProducesFile("text/csv")
            .WithName("exportStaysCsv")
            .WithAuditAction(TallyAudit.ExportAttendance)
            .WithSummary("Exports each check-in with its check-out and the time between them, as CSV.")
            .WithDescription(
                "A missing scan leaves its cell and the duration empty. `language` is as for `attendance.csv`."
            );

        read.MapGet("attendance.xlsx", ExportWorkbookAsync)
            .ProducesFile(Workbook.ContentType)
            .WithName("exportAttendanceXlsx")
            .WithAuditAction(TallyAudit.ExportAttendance)
            .WithSummary("Exports the attendance list as an Excel workbook.")
            .WithDescription(
                "`language` is any available language, such as `en` (the default) or `fr`. "
                    + ExportStatusDescription
                    + FiltersDescription
            );

        var write = campaign.MapGroup("certificates/{certificateId}").RequireCampaignScope(TallyScopes.Write);
        write
            .MapPost("scans/{eventId}/undo", UndoAsync)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("undoScan")
            .WithAuditAction(TallyAudit.UndoScan)
            .WithSummary("Undoes one of an attendee's entries or exits.");
    }

    private static Task<ListPage<AttendeeLine>> ListCertificatesAsync(
        Caller caller,
        AttendeeSearchService people,
        string slug,
        [AsParameters] ListQuery query,
        string? status,
        string? zone,
        string? day,
        string? type,
        Guid? sessionId,
        string? finding,
        string? pass,
        CancellationToken cancellationToken
    ) =>
        people.ListCertificatesAsync(
            caller,
            slug,
            query,
            new AttendeeQuery(status, zone, day, type)
            {
                Finding = finding,
                SessionId = sessionId,
                Pass = pass,
            },
            cancellationToken
        );

    private static async Task<Attendance> GetAttendanceAsync(
        Caller caller,
        AttendanceService people,
        string slug,
        string? zone,
        string? day,
        string? type,
        Guid? sessionId,
        CancellationToken cancellationToken
    )
    {
        var filters = new AttendeeQuery(Status: null, zone, day, type) { SessionId = sessionId };
        var totals = await people.GetAttendanceAsync(caller, slug, filters, cancellationToken);
        return totals with
        {
            Breakdown = await people.GetBreakdownAsync(caller, slug, filters, cancellationToken),
            CompleteFrom = await people.FindCompleteFromAsync(caller, slug, cancellationToken),
        };
    }

    private static async Task<IResult> ExportCsvAsync(
        Caller caller,
        AttendanceExportService people,
        AttendanceService attendance,
        string slug,
        string? language,
        string? status,
        string? zone,
        string? day,
        string? type,
        Guid? sessionId,
        string? finding,
        string? pass,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        var filters = new AttendeeQuery(status, zone, day, type)
        {
            Finding = finding,
            SessionId = sessionId,
            Pass = pass,
        };
        var file = await people.ExportAttendanceAsync(
            caller,
            slug,
            filters,
            ParseLanguage(language),
            cancellationToken
        );
        response.RegisterForDispose(file);
        var completeFrom = await attendance.FindCompleteFromAsync(caller, slug, cancellationToken);
        return Results.Stream(
            output => file.WriteCsvAsync(output, cancellationToken),
            "text/csv; charset=utf-8",
            GetFileName($"{slug}-attendance", "csv", GetGapOf(filters, completeFrom))
        );
    }

    private static async Task<IResult> ExportStaysAsync(
        Caller caller,
        TimeProvider time,
        AttendanceExportService people,
        AttendanceService attendance,
        TicketStore tickets,
        RegisterReader registers,
        string slug,
        string? language,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        var file = await people.ExportAttendanceAsync(caller, slug, new(), ParseLanguage(language), cancellationToken);
        response.RegisterForDispose(file);
        var completeFrom = await attendance.FindCompleteFromAsync(caller, slug, cancellationToken);
        return Results.Stream(
            output => file.WriteStaysCsvAsync(output, tickets, registers, slug, time.GetUtcNow(), cancellationToken),
            "text/csv; charset=utf-8",
            GetFileName($"{slug}-stays", "csv", completeFrom)
        );
    }

    private static async Task<IResult> ExportWorkbookAsync(
        Caller caller,
        AttendanceExportService people,
        AttendanceService attendance,
        string slug,
        string? language,
        string? status,
        string? zone,
        string? day,
        string? type,
        Guid? sessionId,
        string? finding,
        string? pass,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        var filters = new AttendeeQuery(status, zone, day, type)
        {
            Finding = finding,
            SessionId = sessionId,
            Pass = pass,
        };
        var file = await people.ExportAttendanceAsync(
            caller,
            slug,
            filters,
            ParseLanguage(language),
            cancellationToken
        );
        response.RegisterForDispose(file);
        var completeFrom = await attendance.FindCompleteFromAsync(caller, slug, cancellationToken);
        return Results.Stream(
            output => file.WriteWorkbookAsync(output, cancellationToken),
            Workbook.ContentType,
            GetFileName($"{slug}-attendance", "xlsx", GetGapOf(filters, completeFrom))
        );
    }

    private static async Task<IResult> UndoAsync(
        Caller caller,
        AttendeeService people,
        string slug,
        string certificateId,
        string eventId
    )
    {
        await people.UndoScanAsync(caller, slug, certificateId, eventId);
        return Results.NoContent();
    }

    private static async Task<ListPage<string>> ListMetadataNamesAsync(
        Caller caller,
        AttendanceService people,
        string slug,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => (await people.ListMetadataNamesAsync(caller, slug, cancellationToken)).Page(query);

    /// <summary>Returns null for a list that lacks nothing, as that of all days, which has only first entries.</summary>
    private static DateOnly? GetGapOf(AttendeeQuery filters, DateOnly? completeFrom) =>
        filters.SessionId is not null || AttendeeQuery.ParseDay(filters.Day, "day") < completeFrom
            ? completeFrom
            : null;

    /// <summary>Says in a file's name from when it is complete, because programs would read a note as a row.</summary>
    public static string GetFileName(string name, string extension, DateOnly? completeFrom) =>
        completeFrom is { } day
            ? $"{name}-complete-from-{AttendeeQuery.FormatDay(day)}.{extension}"
            : $"{name}.{extension}";

    public static Language ParseLanguage(string? tag)
    {
        var language = tag is null ? Language.English : Languages.Find(tag);
        if (language is null)
        {
            var codes = string.Join(", ", Languages.All.Select(available => available.Code));
            throw ProblemException.ForField("language", Translatable("'language' must be one of: {codes}.", codes));
        }

        return language;
    }
}
