namespace Actors.Api.Tallying;

/// <summary>Endpoints for campaigns and their signing keys, scan logs and conflicts.</summary>
internal static class CampaignEndpoints
{
    private const int DefaultPageSize = 500;
    private const int MaxPageSize = 1_000;

    public static void MapCampaigns(this IEndpointRouteBuilder app)
    {
        app.MapGet(
                "/api/campaigns",
                (
                    Caller caller,
                    CampaignService tally,
                    [AsParameters] ListQuery query,
                    bool? archived,
                    CancellationToken cancellationToken
                ) => tally.ListCampaignsAsync(caller, query, archived is true, cancellationToken)
            )
            .RequireScopeForAnyCampaign(TallyScopes.Read)
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithTags("Campaigns")
            .WithName("listCampaigns")
            .WithSummary("Lists the campaigns that the token can read, newest first.")
            .WithDescription("Sort by `name` or `createdAt`. Archived campaigns are listed only with `archived=true`.");
        app.MapPost("/api/campaigns", CreateAsync)
            .RequireScope(TallyScopes.Admin)
            .WithTags("Campaigns")
            .WithName("createCampaign")
            .WithSummary("Creates a campaign with a slug derived from its name.")
            .Produces<CampaignResponse>(StatusCodes.Status201Created)
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status409Conflict);
        var campaigns = app.MapGroup("/api/campaigns/{slug}").WithTags("Campaigns");
        campaigns
            .MapPut("", SaveAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("saveCampaign")
            .WithSummary("Creates a campaign with a signing key, or updates its name and settings.")
            .Produces<CampaignResponse>()
            .ProducesValidationProblem();
        campaigns
            .MapGet("", GetAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("getCampaign")
            .WithSummary("Returns a campaign.")
            .Produces<CampaignResponse>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapGet("keys", GetKeysAsync)
            .LimitAttempts(TallyGuesses.Campaigns, TallyProblems.CampaignUnknown)
            .WithName("campaignKeys")
            .WithSummary("Returns the public signing keys as a JWK set. No token is required.")
            .WithExample(response: """{"keys":[{"kty":"EC","crv":"P-256","kid":"ugpsPf-Oa44","x":"…","y":"…"}]}""")
            .Produces(StatusCodes.Status200OK)
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapPost("keys", RotateKeyAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("rotateKeys")
            .WithSummary("Creates a new signing key. Certificates signed with older keys remain valid.")
            .Produces<CampaignResponse>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaigns
            .MapGet("events", ListEventsAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("campaignEvents")
            .WithSummary("Lists scan events in the order received, from the beginning or after a cursor.")
            .Produces<EventsResponse>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapGet("conflicts", ListConflictsAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("campaignConflicts")
            .WithSummary("Lists conflicts (entries that should have been refused), both open and resolved.")
            .Produces<ConflictsResponse>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapPost("conflicts/{eventId}/resolve", ResolveAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("resolveConflict")
            .WithSummary("Marks a conflict as resolved for all readers.")
            .Produces<ConflictView>()
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> CreateAsync(
        Caller caller,
        CampaignService tally,
        EntryRulesLookup rules,
        SaveCampaign body
    )
    {
        var campaign = await tally.CreateCampaignAsync(caller, body);
        return Results.Created($"/api/campaigns/{campaign.Slug}", await ToResponseAsync(campaign, rules));
    }

    private static async Task<CampaignResponse> SaveAsync(
        Caller caller,
        CampaignService tally,
        EntryRulesLookup rules,
        string slug,
        SaveCampaign body
    ) => await ToResponseAsync(await tally.SaveCampaignAsync(caller, slug, body), rules);

    private static async Task<CampaignResponse> GetAsync(
        Caller caller,
        CampaignService tally,
        EntryRulesLookup rules,
        string slug
    ) => await ToResponseAsync(await tally.GetCampaignAsync(caller, slug), rules);

    private static async Task<IResult> GetKeysAsync(HttpContext http, CampaignService tally, string slug)
    {
        var keys = await tally.GetKeysAsync(slug);
        http.Response.Headers.CacheControl = "public, max-age=60";
        return Envelope.UnwrappedJson(new { Keys = JwkSet.Create(keys) });
    }

    private static async Task<IResult> RotateKeyAsync(
        Caller caller,
        CampaignService tally,
        EntryRulesLookup rules,
        string slug
    )
    {
        var campaign = await tally.RotateKeyAsync(caller, slug);
        return Results.Created($"/api/campaigns/{slug}/keys", await ToResponseAsync(campaign, rules));
    }

    private static async Task<EventsResponse> ListEventsAsync(
        Caller caller,
        CampaignService tally,
        string slug,
        string? cursor,
        int? limit
    )
    {
        var page = await tally.ReadEventsAsync(caller, slug, ParseCursor(cursor), ValidateLimit(limit));
        return new EventsResponse(
            [.. page.Events.Select(tallied => ToResponse(tallied, GetReaderIdMapper(caller, slug)))],
            Cursors.Format(page.Cursor),
            page.More
        );
    }

    private static async Task<ConflictsResponse> ListConflictsAsync(
        Caller caller,
        CampaignService tally,
        string slug,
        string? cursor,
        int? limit
    )
    {
        var page = await tally.ReadConflictsAsync(caller, slug, ParseCursor(cursor), ValidateLimit(limit));
        return new ConflictsResponse([.. page.Conflicts.Select(ToResponse)], Cursors.Format(page.Cursor), page.More);
    }

    private static async Task<ConflictView> ResolveAsync(
        Caller caller,
        CampaignService tally,
        string slug,
        string eventId
    ) => ToResponse(await tally.ResolveConflictAsync(caller, slug, eventId));

    private static long ParseCursor(string? cursor) =>
        Cursors.TryParse(cursor, out var after)
            ? after
            : throw new ProblemException(
                Problem.Invalid,
                Translatable("'cursor' must be a cursor from an earlier response or a number of seconds.")
            );

    private static int ValidateLimit(int? limit) =>
        limit is < 1 or > MaxPageSize
            ? throw new ProblemException(
                Problem.Invalid,
                Translatable("'limit' must be between 1 and {max}.", MaxPageSize)
            )
            : limit ?? DefaultPageSize;

    /// <summary>
    /// Returns a function that converts a reader's UUID to the ID to put in a response. Callers with the
    /// <c>tally.write</c> scope get the UUID itself. Others get the public ID, because the UUID is a credential.
    /// </summary>
    public static Func<Guid, Guid> GetReaderIdMapper(Caller caller, string slug) =>
        caller.HasScope(TallyScopes.Write, slug)
            ? static reader => reader
            : static reader => ReaderRules.GetPublicId(reader);

    private static async Task<CampaignResponse> ToResponseAsync(CampaignInfo campaign, EntryRulesLookup lookup)
    {
        var rules = await lookup.GetCurrentAsync(campaign.Slug);
        return new CampaignResponse(
            campaign.Slug,
            campaign.Name,
            [.. campaign.Keys.Select(key => key.KeyId)],
            rules.Zones[0].Capacity ?? campaign.Capacity,
            campaign.Doors?.Gates ?? [],
            campaign.Doors?.ReadableMetadata,
            campaign.Doors?.OfflineRoster,
            rules.Event.TimeZone,
            rules.Event.StartDate,
            rules.Event.EndDate,
            rules.Event.Place,
            campaign.Doors?.OfflineGuessableBarcodes is true
        );
    }

    private static LoggedEvent ToResponse(TallyEvent tallied, Func<Guid, Guid> readerId) =>
        new(
            tallied.EventId,
            tallied.CertificateId,
            readerId(tallied.ReaderId),
            tallied.ReaderName,
            tallied.Time,
            tallied.ReaderTime,
            tallied.ReceivedAt,
            WireNames.Format(tallied.Type),
            ScanOutcomes.Format(tallied.Summary),
            tallied.Offset.TotalSeconds,
            tallied.RelatedEventId,
            tallied.WinnerEventId,
            tallied.Offline,
            tallied.Gate,
            tallied.ZoneId,
            tallied.Answer is { } answer ? WireNames.Format(answer) : null,
            tallied.Override?.Select(refusal => WireNames.Format(refusal)).ToArray()
        );

    private static ConflictView ToResponse(ConflictInfo conflict) =>
        new(
            conflict.Later.EventId,
            conflict.CertificateId,
            conflict.Later.ReaderName,
            conflict.Later.Time,
            conflict.First.EventId,
            conflict.First.ReaderName,
            conflict.First.Time,
            conflict.ResolvedAt,
            WireNames.Format(conflict.Reason),
            conflict.Zone
        );
}

/// <summary>A campaign and its settings.</summary>
/// <param name="Keys">The IDs of its signing keys, oldest first.</param>
/// <param name="Capacity">The capacity of the zone <c>main</c>, or null if none is set.</param>
/// <param name="TimeZone">The IANA time zone.</param>
/// <param name="OfflineGuessableBarcodes">Whether readers may check short barcodes offline.</param>
public sealed record CampaignResponse(
    string Slug,
    string Name,
    IReadOnlyList<string> Keys,
    int? Capacity,
    IReadOnlyList<string> Gates,
    IReadOnlyList<string>? ReadableMetadata,
    bool? OfflineRoster,
    string TimeZone,
    DateOnly? StartDate,
    DateOnly? EndDate,
    string? Place,
    bool OfflineGuessableBarcodes
);

/// <summary>A page of a campaign's conflicts, in the order detected.</summary>
/// <param name="Cursor">The cursor for the next page.</param>
/// <param name="More">Whether more conflicts are already available.</param>
public sealed record ConflictsResponse(IReadOnlyList<ConflictView> Conflicts, string Cursor, bool More);

/// <summary>A conflict: an entry that was admitted although it should have been refused.</summary>
/// <param name="EventId">The ID of the entry. Use it to resolve the conflict.</param>
/// <param name="FirstEventId">
/// For a duplicate, the entry that had already used the certificate. Otherwise the same as <paramref name="EventId"/>.
/// </param>
/// <param name="Reason">The refusal that the entry should have received, such as <c>duplicate</c>.</param>
/// <param name="Zone">The ID of the zone.</param>
/// <param name="ResolvedTime">When the conflict was resolved, or null if it is open.</param>
public sealed record ConflictView(
    Guid EventId,
    Guid CertificateId,
    string ReaderName,
    DateTimeOffset Time,
    Guid FirstEventId,
    string FirstReaderName,
    DateTimeOffset FirstTime,
    DateTimeOffset? ResolvedTime,
    string Reason,
    string Zone
);
