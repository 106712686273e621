using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Privacy;

/// <summary>Endpoints that archive, copy, anonymise and delete campaigns.</summary>
internal static class CampaignLifecycleEndpoints
{
    public static void MapCampaignLifecycle(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Campaigns");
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
            .WithAuditAction(TallyAudit.ArchiveCampaign)
            .WithSummary("Archives a campaign, or takes it out of the archive.")
            .WithDescription("An archived campaign accepts no new tickets, readers or rules. Its readers keep working.")
            .WithExample("""{"isArchived":true}""");
        campaign
            .MapPut(
                "postponement",
                (Caller caller, CampaignLifecycleService service, string slug, PostponeAnonymisationRequest body) =>
                    service.PostponeAnonymisationAsync(caller, slug, body.Until)
            )
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("postponeAnonymisation")
            .WithAuditAction(TallyAudit.PostponeAnonymisation)
            .WithSummary("Keeps retention from anonymising a campaign or its tickets before a given day.")
            .WithExample("""{"until":"2028-06-01"}""")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPost("anonymise", AnonymiseAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("anonymiseCampaign")
            .WithAuditAction(TallyAudit.AnonymiseCampaign)
            .WithSummary("Removes all personal data from a campaign for good, and keeps its counts and rules.")
            .WithDescription("The work continues in the background. Poll the URL in `Location` for its stage.")
            .WithExample("""{"confirm":"spring-fair-2027"}""");
        campaign
            .MapDelete("", DeleteAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("deleteCampaign")
            .WithAuditAction(TallyAudit.DeleteCampaign)
            .WithSummary("Deletes a campaign with its tickets, readers and scans for good. Its slug stays reserved.")
            .WithDescription(
                "Repeat the slug in `confirm`. The work continues in the background. Poll the URL in `Location` for "
                    + "its stage."
            );
        campaign
            .MapPost("copy", CopyAsync)
            .AsLongRunning()
            .RequireScope(TallyScopes.Admin)
            .WithName("copyCampaign")
            .WithAuditAction(TallyAudit.CopyCampaign)
            .WithSummary("Creates a campaign with the settings and rules of another, but without attendees or scans.")
            .WithDescription("Repeating the same request returns the same copy.")
            .WithExample("""{"name":"Spring fair 2028","startDate":"2028-04-07","withReaders":true}""")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<Accepted<CampaignLifecycleView>> AnonymiseAsync(
        Caller caller,
        CampaignLifecycleService service,
        string slug,
        AnonymiseCampaignRequest body
    ) => ToAccepted(slug, await service.AnonymiseCampaignAsync(caller, slug, body.Confirm));

    private static async Task<Accepted<CampaignLifecycleView>> DeleteAsync(
        Caller caller,
        CampaignLifecycleService service,
        string slug,
        string confirm
    ) => ToAccepted(slug, await service.DeleteCampaignAsync(caller, slug, confirm));

    private static async Task<Created<CopiedCampaign>> CopyAsync(
        Caller caller,
        CampaignLifecycleService service,
        string slug,
        CopyCampaignRequest body
    )
    {
        var copy = await service.CopyCampaignAsync(caller, slug, body);
        return TypedResults.Created($"/api/campaigns/{copy.Slug}", copy);
    }

    private static Accepted<CampaignLifecycleView> ToAccepted(string slug, CampaignLifecycleView lifecycle) =>
        TypedResults.Accepted($"/api/campaigns/{slug}/lifecycle", lifecycle);
}

/// <summary>The request to archive a campaign, or to take it out of the archive.</summary>
public sealed record ArchiveCampaignRequest(bool IsArchived);

/// <summary>The request to postpone a campaign's anonymisation.</summary>
/// <param name="Until">The earliest day of the anonymisation, at most two years ahead.</param>
public sealed record PostponeAnonymisationRequest(DateOnly Until);

/// <summary>The request to anonymise a campaign.</summary>
/// <param name="Confirm">The campaign's slug again, because the operation cannot be undone.</param>
public sealed record AnonymiseCampaignRequest(string Confirm);
