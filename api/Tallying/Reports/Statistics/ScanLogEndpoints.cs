namespace Actors.Api.Tallying.Reports;

/// <summary>Endpoints for a campaign's scan log and its conflicts.</summary>
internal static class ScanLogEndpoints
{
    private const int DefaultPageSize = 500;

    public static void MapScanLog(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Campaigns");
        var read = campaign.MapGroup("").RequireCampaignScope(TallyScopes.Read);
        read.MapGet("events", ListEventsAsync)
            .WithName("listScanEvents")
            .WithAuditAction(TallyAudit.ViewScans)
            .WithSummary("Lists scan events in the order received, from the beginning or after a cursor.");
        read.MapGet("latest-scans", ListLatestScansAsync)
            .WithName("listLatestScans")
            .WithAuditAction(TallyAudit.ViewScans)
            .WithSummary("Lists the last eight scans with the attendees' names, newest first.")
            .WithDescription("With `refusedOnly=true`, it lists the last eight refusals.");
        read.MapGet("conflicts", ListConflictsAsync)
            .WithName("listConflicts")
            .WithAuditAction(TallyAudit.ViewConflicts)
            .WithSummary("Lists conflicts (entries that should have been refused), in the order detected.")
            .WithDescription("`resolved=false` selects the open conflicts, and `resolved=true` the others.");
        campaign
            .MapPost("conflicts/{conflictId}/resolve", ResolveAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("resolveConflict")
            .WithAuditAction(TallyAudit.ResolveConflict)
            .WithSummary("Marks a conflict as resolved for all readers.")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<FeedPage<LoggedEvent>> ListEventsAsync(
        Caller caller,
        CampaignService campaigns,
        string slug,
        string? cursor,
        int limit = DefaultPageSize
    )
    {
        Lists.ValidateLimit(limit);
        var page = await campaigns.ReadEventsAsync(caller, slug, ParseCursor(cursor), limit);
        return new([.. page.Events.Select(LoggedEvent.From)], Cursors.Format(page.Cursor));
    }

    private static async Task<ListPage<LatestScanView>> ListLatestScansAsync(
        Caller caller,
        AttendanceService attendance,
        string slug,
        [AsParameters] PageQuery query,
        bool? refusedOnly,
        CancellationToken cancellationToken
    )
    {
        var scans = await attendance.ListLatestScansAsync(caller, slug, refusedOnly is true, cancellationToken);
        return scans.Page(query).Select(LatestScanView.From);
    }

    private static async Task<FeedPage<ConflictView>> ListConflictsAsync(
        HttpContext http,
        Caller caller,
        CampaignService campaigns,
        string slug,
        bool? resolved,
        string? cursor,
        int limit = DefaultPageSize
    )
    {
        Lists.ValidateLimit(limit);
        var page = await campaigns.ReadConflictsAsync(
            caller,
            slug,
            resolved,
            ParseCursor(cursor),
            limit,
            http.RequestAborted
        );
        return new([.. page.Conflicts.Select(ConflictView.From)], Cursors.Format(page.Cursor));
    }

    private static async Task<ConflictView> ResolveAsync(
        Caller caller,
        CampaignService campaigns,
        string slug,
        string conflictId
    ) => ConflictView.From(await campaigns.ResolveConflictAsync(caller, slug, conflictId));

    private static long ParseCursor(string? cursor) =>
        Cursors.TryParse(cursor, out var after)
            ? after
            : throw ProblemException.ForField(
                "cursor",
                Translatable("'cursor' must be a cursor from an earlier response or a number of seconds.")
            );
}
