namespace Actors.Api.Privacy;

/// <summary>
/// The HTTP endpoints for data-subject requests and retention periods. Search terms and record IDs can be personal, so
/// they are always in the body, even for reads.
/// </summary>
internal static class PrivacyEndpoints
{
    private const string LanguageArea = "console";
    private const string RecordsExample = """{"records":[{"kind":"notification-user","id":"ada"}]}""";

    public static void AddPrivacyServices(this IServiceCollection services) =>
        services.AddSingleton<PrivacyService>().AddSingleton<ExportFileWriter>().AddSingleton<RetentionService>();

    public static void MapPrivacyEndpoints(this IEndpointRouteBuilder app)
    {
        var requests = app.MapGroup("/api/privacy").RequireScope(Scopes.PrivacyManage).WithTags("Personal data");
        requests
            .MapPost("search", SearchAsync)
            .WithName("searchPersonalData")
            .WithAuditAction(PlatformAudit.FindPerson)
            .WithSummary("Finds a person's records by name, email address, member number, user ID or dossier number.")
            .WithExample("""{"term":"Ada Lovelace"}""");
        requests
            .MapPost("export", (Caller caller, RecordSelection body, PrivacyService privacy, HttpContext http) =>
                ExportAsync(caller, body, ExportFormat.Json, privacy, http)
            )
            .AsLongRunning()
            .WithName("exportPersonalData")
            .WithAuditAction(PlatformAudit.ExportPersonalData)
            .WithSummary("Exports up to 100 records as JSON.")
            .WithExample(RecordsExample)
            .Produces<PersonalDataExport>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        requests
            .MapPost("export.html", (Caller caller, RecordSelection body, PrivacyService privacy, HttpContext http) =>
                ExportAsync(caller, body, ExportFormat.Html, privacy, http)
            )
            .AsLongRunning()
            .WithName("exportPersonalDataAsHtml")
            .WithAuditAction(PlatformAudit.ExportPersonalData)
            .WithSummary("Exports up to 100 records as an HTML document in the caller's language.")
            .WithExample(RecordsExample)
            .ProducesFile("text/html")
            .ProducesProblem(StatusCodes.Status404NotFound);
        requests
            .MapPost("erasures", EraseAsync)
            .WithName("erasePersonalData")
            .WithAuditAction(PlatformAudit.ErasePersonalData)
            .WithSummary("Erases up to 100 records. If that takes over five seconds, the report is still 'pending'.")
            .WithDescription("A record that does not exist has the state `unknown`. Staff accounts require `admin`.")
            .WithExample(RecordsExample)
            .ProducesProblem(StatusCodes.Status409Conflict);
        requests
            .MapPost("erasures/status", GetErasureStatusAsync)
            .WithName("getErasureStatus")
            .WithAuditAction(PlatformAudit.GetErasureStatus)
            .WithSummary("Returns the state of the erasures of up to 100 records.")
            .WithExample(RecordsExample);
        requests
            .MapGet("erasures", ListErasuresAsync)
            .WithName("listErasures")
            .WithSummary("Lists all erasures, newest first, without saying whose records they were.");

        var retention = app.MapGroup("/api/privacy").RequireScope(Scopes.Admin).WithTags("Personal data");
        retention
            .MapGet("retention", GetRetentionAsync)
            .WithName("getRetention")
            .WithSummary("Lists the retention rules and their periods.");
        retention
            .MapPut("retention", ChangeRetentionAsync)
            .WithName("changeRetention")
            .WithAuditAction(PlatformAudit.ChangeRetention)
            .WithSummary("Changes the periods of the named rules. Null restores a rule's default.")
            .WithExample("""{"days":{"meetings":180}}""")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static Task<PersonSearchResult> SearchAsync(
        Caller caller,
        PersonSearchRequest body,
        PrivacyService privacy,
        HttpContext http
    ) => privacy.FindPersonAsync(caller, body.Term, http.GetLanguage(LanguageArea), http.RequestAborted);

    private static async Task<IResult> ExportAsync(
        Caller caller,
        RecordSelection body,
        ExportFormat format,
        PrivacyService privacy,
        HttpContext http
    )
    {
        var language = http.GetLanguage(LanguageArea);
        var file = await privacy.ExportPersonalDataAsync(caller, body.Records, format, language, http.RequestAborted);
        return Results.File(file.Content, file.ContentType, file.Name);
    }

    /// <remarks>A pending erasure is not a 202, because the URL of its status would have to name the records.</remarks>
    private static Task<ErasureReport> EraseAsync(
        Caller caller,
        RecordSelection body,
        PrivacyService privacy,
        CancellationToken cancellationToken
    ) => privacy.ErasePersonalDataAsync(caller, body.Records, cancellationToken);

    private static Task<ErasureReport> GetErasureStatusAsync(
        Caller caller,
        RecordSelection body,
        PrivacyService privacy,
        CancellationToken cancellationToken
    ) => privacy.GetErasureStatusAsync(caller, body.Records, cancellationToken);

    private static Task<ListPage<ErasureInfo>> ListErasuresAsync(
        Caller caller,
        [AsParameters] ListQuery query,
        PrivacyService privacy,
        HttpContext http
    ) => privacy.ListErasuresAsync(caller, query, http.GetLanguage(LanguageArea), http.RequestAborted);

    private static async Task<ListPage<RetentionRuleInfo>> GetRetentionAsync(
        Caller caller,
        [AsParameters] PageQuery query,
        RetentionService retention,
        HttpContext http
    ) => (await retention.ListAsync(caller, http.GetLanguage(LanguageArea), http.RequestAborted)).Page(query);

    private static async Task<ListPage<RetentionRuleInfo>> ChangeRetentionAsync(
        Caller caller,
        RetentionChange body,
        RetentionService retention,
        HttpContext http
    )
    {
        await retention.ChangeRetentionAsync(caller, body.Days, http.RequestAborted);
        return await GetRetentionAsync(caller, new PageQuery(), retention, http);
    }
}

/// <summary>A search for a person's records.</summary>
/// <param name="Term">Words of a name, or a whole identifier: 1 to 256 characters.</param>
public sealed record PersonSearchRequest(string Term);

/// <summary>Records that a search has found.</summary>
/// <param name="Records">1 to 100 records.</param>
public sealed record RecordSelection(IReadOnlyList<RecordReference> Records);

/// <summary>A change of retention periods.</summary>
/// <param name="Days">The new periods by rule name. Null restores the default. Other rules are not changed.</param>
public sealed record RetentionChange(IReadOnlyDictionary<string, int?> Days);
