using Actors.Spreadsheets;

namespace Actors.Api.Tallying;

/// <summary>Endpoints for a campaign's attendees, their scans and the attendance exports.</summary>
internal static class AttendanceEndpoints
{
    public static void MapAttendance(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .WithTags("Campaigns")
            .ProducesProblem(StatusCodes.Status404NotFound);
        var read = campaign
            .MapGroup("")
            .RequireScope(Scopes.TallyRead)
            .ProducesProblem(StatusCodes.Status400BadRequest);
        read.MapGet(
                "certificates",
                (
                    Caller caller,
                    AttendanceService people,
                    string slug,
                    [AsParameters] ListQuery query,
                    string? status,
                    HttpContext http
                ) => people.ListCertificatesAsync(caller, slug, query, status, http.RequestAborted)
            )
            .WithName("listCertificates")
            .WithSummary("Searches the campaign's attendees.")
            .WithDescription(
                "`status` is one of `expected` (never checked in), `came` (checked in at least once), `inside`, "
                    + "`left` or `revoked`. Sort by `name`, `status` or `firstEntry`."
            );
        read.MapGet(
                "certificates/{uuid}/scans",
                (
                    Caller caller,
                    AttendanceService people,
                    string slug,
                    string uuid,
                    [AsParameters] ListQuery query,
                    HttpContext http
                ) => people.ListScansAsync(caller, slug, uuid, query, http.RequestAborted)
            )
            .WithName("listScans")
            .WithSummary("Lists an attendee's scans, newest first, including scans of their earlier certificates.");
        read.MapGet(
                "conflicts/open",
                (
                    Caller caller,
                    AttendanceService people,
                    string slug,
                    [AsParameters] ListQuery query,
                    HttpContext http
                ) => people.ListOpenConflictsAsync(caller, slug, query, http.RequestAborted)
            )
            .WithName("listOpenConflicts")
            .WithSummary("Lists unresolved conflicts (certificates admitted twice), newest first.");
        read.MapGet("metadata-names", (Caller caller, AttendanceService people, string slug, HttpContext http) =>
                people.ListMetadataNamesAsync(caller, slug, http.RequestAborted)
            )
            .WithName("listMetadataNames")
            .WithSummary("Lists the metadata keys used by the 1,000 most recently changed certificates.");
        read.MapGet("attendance", (Caller caller, AttendanceService people, string slug, HttpContext http) =>
                people.GetAttendanceAsync(caller, slug, http.RequestAborted)
            )
            .WithName("getAttendance")
            .WithSummary("Returns attendance totals and the number of new arrivals in each 15-minute interval.");
        read.MapGet("attendance.csv", ExportCsvAsync)
            .Produces(StatusCodes.Status200OK, contentType: "text/csv")
            .WithName("exportAttendanceCsv")
            .WithSummary("Exports the attendance list as CSV.")
            .WithDescription(
                "`language` is any available language, such as `en` (the default) or `fr`. It also selects the "
                    + "delimiter: a comma in English, and a semicolon in languages that use a decimal comma."
            );
        read.MapGet("attendance.xlsx", ExportWorkbookAsync)
            .Produces(StatusCodes.Status200OK, contentType: Workbook.ContentType)
            .WithName("exportAttendanceXlsx")
            .WithSummary("Exports the attendance list as an Excel workbook.")
            .WithDescription("`language` is any available language, such as `en` (the default) or `fr`.");

        var write = campaign.MapGroup("certificates/{uuid}").RequireScope(Scopes.TallyWrite);
        write
            .MapPost("scans/{eventId}/undo", UndoAsync)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("undoScan")
            .WithSummary("Undoes an attendee's last entry or exit.");
        write
            .MapPost("replace", ReplaceAsync)
            .WithName("replaceCertificate")
            .WithSummary("Revokes a lost certificate and returns a replacement with the same content.");
    }

    private static async Task<IResult> ExportCsvAsync(
        Caller caller,
        AttendanceService people,
        string slug,
        string? language,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        var file = await people.ExportAttendanceAsync(caller, slug, ParseLanguage(language), cancellationToken);
        response.RegisterForDispose(file);
        return Results.Stream(
            output => file.WriteCsvAsync(output, cancellationToken),
            "text/csv; charset=utf-8",
            $"{slug}-attendance.csv"
        );
    }

    private static async Task<IResult> ExportWorkbookAsync(
        Caller caller,
        AttendanceService people,
        string slug,
        string? language,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        var file = await people.ExportAttendanceAsync(caller, slug, ParseLanguage(language), cancellationToken);
        response.RegisterForDispose(file);
        return Results.Stream(
            output => file.WriteWorkbookAsync(output, cancellationToken),
            Workbook.ContentType,
            $"{slug}-attendance.xlsx"
        );
    }

    private static async Task<IResult> UndoAsync(
        Caller caller,
        AttendanceService people,
        string slug,
        string uuid,
        string eventId
    )
    {
        await people.UndoScanAsync(caller, slug, uuid, eventId);
        return Results.NoContent();
    }

    private static async Task<CertificateView> ReplaceAsync(
        Caller caller,
        AttendanceService people,
        TallyService tally,
        string slug,
        string uuid
    )
    {
        var replacement = await people.ReplaceCertificateAsync(caller, slug, uuid);
        return CampaignEndpoints.ToResponse(await tally.GetCertificateAsync(caller, slug, replacement.ToString()));
    }

    private static Language ParseLanguage(string? tag)
    {
        var language = tag is null ? Language.English : Languages.Find(tag);
        if (language is null)
        {
            var codes = string.Join(", ", Languages.All.Select(available => available.Code));
            throw new ProblemException(Problem.Invalid, Translatable("'language' must be one of: {codes}.", codes));
        }

        return language;
    }
}
