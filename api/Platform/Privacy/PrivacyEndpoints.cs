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
            .WithSummary("Finds a person's records by name, email address, member number, user ID or dossier number.")
            .WithExample("""{"term":"Ada Lovelace"}""")
            .ProducesValidationProblem();
        requests
            .MapPost("export", ExportAsync)
            .WithName("exportPersonalData")
            .WithSummary("Exports up to 100 records as JSON, or as an HTML document in the caller's language.")
            .WithExample("""{"records":[{"kind":"notification-user","id":"ada"}],"format":"html"}""")
            .Produces<string>(StatusCodes.Status200OK, "application/json", "text/html")
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status404NotFound);
        requests
            .MapPost("erasures", EraseAsync)
            .WithName("erasePersonalData")
            .WithSummary("Erases up to 100 records. Responds with 202 if that takes longer than five seconds.")
            .WithDescription("A record that does not exist has the state `unknown`. Staff accounts require `admin`.")
            .WithExample(RecordsExample)
            .Produces<ErasureReport>()
            .Produces<ErasureReport>(StatusCodes.Status202Accepted)
            .ProducesValidationProblem();
        requests
            .MapPost("erasures/status", GetErasureStatusAsync)
            .WithName("getErasureStatus")
            .WithSummary("Returns the state of the erasures of up to 100 records.")
            .WithExample(RecordsExample)
            .ProducesValidationProblem();
        requests
            .MapGet("erasures", ListErasuresAsync)
            .WithName("listErasures")
            .WithSummary("Lists all erasures, newest first, without saying whose records they were.")
            .ProducesProblem(StatusCodes.Status400BadRequest);

        var retention = app.MapGroup("/api/privacy").RequireScope(Scopes.Admin).WithTags("Personal data");
        retention
            .MapGet("retention", GetRetentionAsync)
            .WithName("getRetention")
            .WithSummary("Lists the retention rules and their periods.");
        retention
            .MapPut("retention", ChangeRetentionAsync)
            .WithName("changeRetention")
            .WithSummary("Changes the periods of the named rules. Null restores a rule's default.")
            .WithExample("""{"days":{"meetings":180}}""")
            .ProducesValidationProblem()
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
        PersonalDataExportRequest body,
        PrivacyService privacy,
        HttpContext http
    )
    {
        var language = http.GetLanguage(LanguageArea);
        var file = await privacy.ExportPersonalDataAsync(
            caller,
            body.Records,
            body.Format,
            language,
            http.RequestAborted
        );
        return Results.File(file.Content, file.ContentType, file.Name);
    }

    private static async Task<IResult> EraseAsync(
        Caller caller,
        RecordSelection body,
        PrivacyService privacy,
        CancellationToken cancellationToken
    )
    {
        var report = await privacy.ErasePersonalDataAsync(caller, body.Records, cancellationToken);
        return report.Pending ? Results.Accepted(value: report) : Results.Ok(report);
    }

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

    private static Task<RetentionOverview> GetRetentionAsync(
        Caller caller,
        RetentionService retention,
        HttpContext http
    ) => retention.GetAsync(caller, http.GetLanguage(LanguageArea), http.RequestAborted);

    private static async Task<RetentionOverview> ChangeRetentionAsync(
        Caller caller,
        RetentionChange body,
        RetentionService retention,
        HttpContext http
    )
    {
        await retention.ChangeRetentionAsync(caller, body.Days, http.RequestAborted);
        return await GetRetentionAsync(caller, retention, http);
    }
}

/// <summary>A search for a person's records.</summary>
/// <param name="Term">Words of a name, or a whole identifier: 1 to 256 characters.</param>
public sealed record PersonSearchRequest(string Term);

/// <summary>Records that a search has found.</summary>
/// <param name="Records">1 to 100 records.</param>
public sealed record RecordSelection(IReadOnlyList<RecordReference> Records);

/// <summary>A request to export records.</summary>
/// <param name="Records">1 to 100 records.</param>
/// <param name="Format"><c>json</c>, which is the default, or <c>html</c>.</param>
public sealed record PersonalDataExportRequest(
    IReadOnlyList<RecordReference> Records,
    ExportFormat Format = ExportFormat.Json
);

/// <summary>A change of retention periods.</summary>
/// <param name="Days">The new periods by rule name. Null restores the default. Other rules are not changed.</param>
public sealed record RetentionChange(IReadOnlyDictionary<string, int?> Days);
