using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Reports;

/// <summary>The endpoints of the readiness check.</summary>
internal static class ReadinessEndpoints
{
    public static void MapReadiness(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Entry rules");
        campaign
            .MapGet("readiness", ListFindingsAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("listReadinessFindings")
            .WithSummary("Lists what would go wrong at the door, and how to correct it.")
            .WithDescription("The list is empty if the campaign is ready, finished or archived.");
        campaign
            .MapPut("readiness/{findingId}/dismissal", DismissFindingAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("dismissReadinessFinding")
            .WithAuditAction(TallyAudit.DismissFinding)
            .WithSummary("Dismisses a finding until its facts change.")
            .WithDescription("The caller also needs `tally.read`, because the facts are checked again.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("readiness/{findingId}/dismissal", RestoreFindingAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("restoreReadinessFinding")
            .WithAuditAction(TallyAudit.RestoreFinding)
            .WithSummary("Shows a dismissed finding again.");
    }

    private static async Task<NoContent> DismissFindingAsync(
        Caller caller,
        ReadinessService service,
        string slug,
        string findingId,
        DismissFindingRequest request
    )
    {
        await service.DismissFindingAsync(caller, slug, new(findingId, request.Fingerprint));
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> RestoreFindingAsync(
        Caller caller,
        ReadinessService service,
        string slug,
        string findingId
    )
    {
        await service.RestoreFindingAsync(caller, slug, findingId);
        return TypedResults.NoContent();
    }

    private static async Task<ListPage<ReadinessFindingView>> ListFindingsAsync(
        HttpContext http,
        Caller caller,
        ReadinessService service,
        string slug,
        [AsParameters] PageQuery query
    )
    {
        var language = http.GetStaffApiLanguage();
        var report = await service.CheckAsync(caller, slug, language, http.RequestAborted);
        return report
            .Findings.Concat(report.Dismissed)
            .ToList()
            .Page(query)
            .Select(finding => new ReadinessFindingView(
                finding.Id,
                finding.Code,
                $"{finding.Message} {finding.Reason}",
                finding.Tickets?.Count,
                finding.Zone,
                finding.Remedy.Label,
                $"{caller.BaseUrl}/console/campaigns/{slug}/{finding.Remedy.Page}",
                report.Dismissed.Contains(finding),
                FindingFingerprint.Create(finding, language)
            ));
    }
}
