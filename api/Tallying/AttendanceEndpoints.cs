namespace Actors.Api.Tallying;

/// <summary>A campaign's people: lists, their scans, who came.</summary>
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
            .WithSummary(
                "Searches people; status is expected, came, inside, left or revoked; sorts by name, status or firstEntry."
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
            .WithSummary("A person's scans, also with replaced codes, the newest first.");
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
            .WithSummary("Conflicts that nobody has dealt with, the newest first.");
        read.MapGet("metadata-names", (Caller caller, AttendanceService people, string slug, HttpContext http) =>
                people.ListMetadataNamesAsync(caller, slug, http.RequestAborted)
            )
            .WithName("listMetadataNames")
            .WithSummary("The names in the metadata of the 1,000 certificates that changed last.");
        read.MapGet("attendance", (Caller caller, AttendanceService people, string slug, HttpContext http) =>
                people.GetAttendanceAsync(caller, slug, http.RequestAborted)
            )
            .WithName("getAttendance")
            .WithSummary("How many people there are, how many came, and first entries by quarter of an hour.");
        read.MapGet("attendance.csv", CsvAsync)
            .Produces(StatusCodes.Status200OK, contentType: "text/csv")
            .WithName("exportAttendanceCsv")
            .WithSummary("Who came, as CSV; language is en (with commas) or fr (with semicolons).");
        read.MapGet("attendance.xlsx", WorkbookAsync)
            .Produces(StatusCodes.Status200OK, contentType: Workbook.ContentType)
            .WithName("exportAttendanceXlsx")
            .WithSummary("Who came, as a workbook; language is en or fr.");

        var write = campaign.MapGroup("certificates/{uuid}").RequireScope(Scopes.TallyWrite);
        write
            .MapPost("scans/{eventId}/undo", UndoAsync)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("undoScan")
            .WithSummary("Takes back a person's last entry or exit.");
        write
            .MapPost("replace", ReplaceAsync)
            .WithName("replaceCertificate")
            .WithSummary("Revokes a lost certificate and answers with a new one that says the same.");
    }

    private static async Task<IResult> CsvAsync(
        Caller caller,
        AttendanceService people,
        string slug,
        string? language,
        CancellationToken cancellationToken
    )
    {
        var file = await people.ExportAttendanceAsync(caller, slug, IsFrench(language), cancellationToken);
        return Results.Stream(
            output => file.WriteCsvAsync(output, cancellationToken),
            "text/csv; charset=utf-8",
            $"{slug}-attendance.csv"
        );
    }

    private static async Task<IResult> WorkbookAsync(
        Caller caller,
        AttendanceService people,
        string slug,
        string? language,
        CancellationToken cancellationToken
    )
    {
        var file = await people.ExportAttendanceAsync(caller, slug, IsFrench(language), cancellationToken);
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
        return CampaignEndpoints.Answer(await tally.GetCertificateAsync(caller, slug, replacement.ToString()));
    }

    private static bool IsFrench(string? language) =>
        language is null or "en" or "fr"
            ? language is "fr"
            : throw new ProblemException(Problem.Invalid, "'language' is neither en nor fr.");
}
