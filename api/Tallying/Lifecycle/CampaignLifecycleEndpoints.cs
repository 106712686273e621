namespace Actors.Api.Tallying;

/// <summary>Endpoints that archive, copy, anonymise and delete campaigns.</summary>
internal static class CampaignLifecycleEndpoints
{
    private const string ConfirmationExample = """{"confirm":"spring-fair-2027"}""";

    public static void MapCampaignLifecycle(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .WithTags("Campaigns")
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaign
            .MapGet(
                "lifecycle",
                (Caller caller, CampaignLifecycleService service, string slug, CancellationToken cancellationToken) =>
                    service.GetAsync(caller, slug, cancellationToken)
            )
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("getCampaignLifecycle")
            .WithSummary("Returns whether a campaign is archived, anonymised or deleted, or about to be anonymised.");
        campaign
            .MapPut(
                "archive",
                (Caller caller, CampaignLifecycleService service, string slug, ArchiveCampaignRequest body) =>
                    service.ArchiveCampaignAsync(caller, slug, body.IsArchived)
            )
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("archiveCampaign")
            .WithSummary("Archives a campaign, or takes it out of the archive.")
            .WithDescription("An archived campaign accepts no new tickets, readers or rules. Its readers keep working.")
            .WithExample("""{"isArchived":true}""")
            .ProducesProblem(StatusCodes.Status400BadRequest);
        campaign
            .MapPut(
                "postponement",
                (Caller caller, CampaignLifecycleService service, string slug, PostponeAnonymisationRequest body) =>
                    service.PostponeAnonymisationAsync(caller, slug, body.Until)
            )
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("postponeAnonymisation")
            .WithSummary("Keeps retention from anonymising a campaign or its tickets before a given day.")
            .WithExample("""{"until":"2028-06-01"}""")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPost("anonymise", AnonymiseAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("anonymiseCampaign")
            .WithSummary("Removes all personal data from a campaign for good, and keeps its counts and rules.")
            .WithDescription("The work continues in the background. Poll the URL in `Location` for its stage.")
            .WithExample(ConfirmationExample)
            .Produces<CampaignLifecycleView>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status400BadRequest);
        campaign
            .MapPost("delete", DeleteAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("deleteCampaign")
            .WithSummary("Deletes a campaign with its tickets, readers and scans for good. Its slug stays reserved.")
            .WithDescription("The work continues in the background. Poll the URL in `Location` for its stage.")
            .WithExample(ConfirmationExample)
            .Produces<CampaignLifecycleView>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status400BadRequest);
        campaign
            .MapPost("copy", CopyAsync)
            .RequireScope(TallyScopes.Admin)
            .WithName("copyCampaign")
            .WithSummary("Creates a campaign with the settings and rules of another, but without attendees or scans.")
            .WithDescription("Repeating the same request returns the same copy.")
            .WithExample("""{"name":"Spring fair 2028","startDate":"2028-04-07","withReaders":true}""")
            .Produces<CopiedCampaign>(StatusCodes.Status201Created)
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<IResult> AnonymiseAsync(
        Caller caller,
        CampaignLifecycleService service,
        string slug,
        EraseCampaignRequest body
    ) => Accepted(slug, await service.AnonymiseCampaignAsync(caller, slug, body.Confirm));

    private static async Task<IResult> DeleteAsync(
        Caller caller,
        CampaignLifecycleService service,
        string slug,
        EraseCampaignRequest body
    ) => Accepted(slug, await service.DeleteCampaignAsync(caller, slug, body.Confirm));

    private static async Task<IResult> CopyAsync(
        Caller caller,
        CampaignLifecycleService service,
        string slug,
        CopyCampaignRequest body
    )
    {
        var copy = await service.CopyCampaignAsync(caller, slug, body);
        return Results.Created($"/api/campaigns/{copy.Slug}", copy);
    }

    private static IResult Accepted(string slug, CampaignLifecycleView lifecycle) =>
        Results.Accepted($"/api/campaigns/{slug}/lifecycle", lifecycle);
}

/// <summary>The request to archive a campaign, or to take it out of the archive.</summary>
public sealed record ArchiveCampaignRequest(bool? IsArchived = null);

/// <summary>The request to postpone a campaign's anonymisation.</summary>
/// <param name="Until">The earliest day of the anonymisation, at most two years ahead.</param>
public sealed record PostponeAnonymisationRequest(DateOnly? Until = null);

/// <summary>The request to anonymise or delete a campaign.</summary>
/// <param name="Confirm">The campaign's slug again, because the operation cannot be undone.</param>
public sealed record EraseCampaignRequest(string? Confirm = null);
