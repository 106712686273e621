using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Events;

/// <summary>Endpoints for campaigns and their signing keys.</summary>
internal static class CampaignEndpoints
{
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
            .WithTags("Campaigns")
            .WithName("listCampaigns")
            .WithSummary("Lists the campaigns that the token can read, newest first.")
            .WithDescription("Sort by `name` or `createdAt`. Archived campaigns are listed only with `archived=true`.");
        app.MapPost("/api/campaigns", CreateAsync)
            .RequireScope(TallyScopes.Admin)
            .WithTags("Campaigns")
            .WithName("createCampaign")
            .WithAuditAction(TallyAudit.CreateCampaign)
            .WithSummary("Creates a campaign with a slug derived from its name.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        var campaigns = app.MapGroup("/api/campaigns/{slug}").WithTags("Campaigns");
        campaigns
            .MapPut("", SaveAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("saveCampaign")
            .WithAuditAction(TallyAudit.SaveCampaign)
            .WithSummary("Creates a campaign with a signing key, or updates its name and settings.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaigns
            .MapGet("", GetAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("getCampaign")
            .WithSummary("Returns a campaign.");
        campaigns
            .MapGet("keys", GetKeysAsync)
            .LimitAttempts(TallyGuesses.Campaigns, TallyProblems.CampaignUnknown)
            .WithName("getCampaignKeys")
            .WithSummary("Returns the public signing keys as a JWK set. No token is required.")
            .Produces<JwkSet>(contentType: JwkSet.MediaType);
        campaigns
            .MapPost("keys", RotateKeyAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("rotateKeys")
            .WithAuditAction(TallyAudit.RotateKey)
            .WithSummary("Creates a new signing key. Certificates signed with older keys remain valid.")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<Created<CampaignResponse>> CreateAsync(
        Caller caller,
        CampaignService tally,
        EntryRulesLookup rules,
        SaveCampaign body
    )
    {
        var campaign = await tally.CreateCampaignAsync(caller, body);
        return TypedResults.Created($"/api/campaigns/{campaign.Slug}", await ToResponseAsync(campaign, rules));
    }

    private static async Task<Results<Ok<CampaignResponse>, Created<CampaignResponse>>> SaveAsync(
        Caller caller,
        CampaignService tally,
        EntryRulesLookup rules,
        string slug,
        SaveCampaign body
    )
    {
        var (campaign, isNew) = await tally.SaveCampaignAsync(caller, slug, body);
        var response = await ToResponseAsync(campaign, rules);
        return isNew ? TypedResults.Created($"/api/campaigns/{slug}", response) : TypedResults.Ok(response);
    }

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
        return TypedResults.Json(JwkSet.From(keys), contentType: JwkSet.MediaType);
    }

    private static async Task<Created<CampaignResponse>> RotateKeyAsync(
        Caller caller,
        CampaignService tally,
        EntryRulesLookup rules,
        string slug
    )
    {
        var campaign = await tally.RotateKeyAsync(caller, slug);
        return TypedResults.Created($"/api/campaigns/{slug}/keys", await ToResponseAsync(campaign, rules));
    }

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
            rules.Event.Venue,
            campaign.Doors?.OfflineGuessableBarcodes is true,
            EntryRulesParser.FormatTimeOfDay(rules.Event.StartTime),
            rules.Event.EndTime == TimeOnly.MinValue
                ? EntryRulesParser.EndOfDay
                : EntryRulesParser.FormatTimeOfDay(rules.Event.EndTime),
            rules.Event.Description,
            campaign.Doors?.SharesMetadata,
            rules.Event.IsCalledOff
        );
    }
}

/// <summary>A campaign and its settings.</summary>
/// <param name="KeyIds">The IDs of its signing keys, oldest first.</param>
/// <param name="Capacity">The capacity of the zone <c>main</c>, or null if none is set.</param>
/// <param name="TimeZone">The IANA time zone.</param>
/// <param name="OfflineGuessableBarcodes">Whether readers may check short barcodes offline.</param>
/// <param name="StartTime">The start as <c>HH:mm</c>, or null if the event lasts all day.</param>
/// <param name="EndTime">The end as <c>HH:mm</c>, or null. Midnight is <c>24:00</c>.</param>
/// <param name="SharesMetadata">
/// Whether the readable metadata, except email addresses and ticket numbers, is also shown at the desk, searched, and
/// downloaded with the names. Until this is set, only <c>company</c> is.
/// </param>
public sealed record CampaignResponse(
    string Slug,
    string Name,
    IReadOnlyList<string> KeyIds,
    int? Capacity,
    IReadOnlyList<string> Gates,
    IReadOnlyList<string>? ReadableMetadata,
    bool? OfflineRoster,
    string TimeZone,
    DateOnly? StartDate,
    DateOnly? EndDate,
    string? Place,
    bool OfflineGuessableBarcodes,
    string? StartTime,
    string? EndTime,
    string? Description,
    bool? SharesMetadata,
    bool CalledOff
);
