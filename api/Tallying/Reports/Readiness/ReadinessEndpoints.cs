namespace Actors.Api.Tallying.Reports;

/// <summary>The endpoint of the readiness check.</summary>
internal static class ReadinessEndpoints
{
    public static void MapReadiness(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/campaigns/{slug}/readiness", ListFindingsAsync)
            .WithTags("Entry rules")
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("listReadinessFindings")
            .WithSummary("Lists what would go wrong at the door, and how to correct it.")
            .WithDescription("The list is empty if the campaign is ready, finished or archived.");

    private static async Task<ListPage<ReadinessFindingView>> ListFindingsAsync(
        HttpContext http,
        Caller caller,
        ReadinessService service,
        string slug,
        [AsParameters] PageQuery query
    )
    {
        var language = http.FindRequestedLanguage(area: "console") ?? Language.English;
        var report = await service.CheckAsync(caller, slug, language, http.RequestAborted);
        return report
            .Findings.Page(query)
            .Select(finding => new ReadinessFindingView(
                finding.Id,
                finding.Code,
                $"{finding.Message} {finding.Reason}",
                finding.Tickets?.Count,
                finding.Zone,
                finding.Remedy.Label,
                $"{caller.BaseUrl}/console/campaigns/{slug}/{finding.Remedy.Page}"
            ));
    }
}
