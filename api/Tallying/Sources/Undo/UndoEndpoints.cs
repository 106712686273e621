namespace Actors.Api.Tallying.Sources;

/// <summary>The endpoints that take mistakes back: undoing an import, and revoking or deleting many tickets.</summary>
internal static class UndoEndpoints
{
    private const int MaxListedTickets = 1_000;
    private const string Example = """{"filter":{"type":"vip"}}""";
    private const string Description =
        "With `preview=true`, nothing is changed. Started work finishes by itself, and repeating the request is safe.";

    public static void MapUndo(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Certificates");
        campaign
            .MapGet("imports/latest", GetLatestAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("getLatestImport")
            .WithSummary("Returns the import that can be undone, even if it was interrupted.");

        var actions = campaign.MapGroup("").ProducesProblem(StatusCodes.Status409Conflict);
        actions
            .MapPost("imports/{importId}/undo", UndoAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("undoImport")
            .WithAuditAction(TallyAudit.UndoImport)
            .WithSummary("Undoes the latest import, except for tickets that were scanned, mailed or edited since.")
            .WithDescription(Description);
        actions
            .MapPost("certificates/revoke", RevokeAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithExample(Example)
            .WithName("revokeCertificates")
            .WithAuditAction(TallyAudit.RevokeTickets)
            .WithSummary("Revokes many certificates permanently.")
            .WithDescription(Description);
        actions
            .MapPost("certificates/delete", DeleteAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithExample(Example)
            .WithName("deleteCertificates")
            .WithAuditAction(TallyAudit.DeleteTickets)
            .WithSummary("Revokes many certificates and removes their attendees, who can be imported again.")
            .WithDescription(Description);
    }

    private static async Task<LatestImport> GetLatestAsync(
        Caller caller,
        ImportUndoService undo,
        string slug,
        CancellationToken cancellationToken
    ) => await undo.FindLatestAsync(caller, slug, cancellationToken) ?? throw new ProblemException(Problem.NotFound);

    private static async Task<UndoReport> UndoAsync(
        HttpContext http,
        Caller caller,
        ImportUndoService undo,
        string slug,
        string importId,
        bool preview = false
    )
    {
        var id = RouteValues.ParseUuid(importId, Problem.NotFound);
        var report = preview
            ? await undo.PreviewUndoAsync(caller, slug, id, http.RequestAborted)
            : await undo.UndoImportAsync(caller, slug, id, progress: null);
        return report with { Kept = report.Kept.Items.Page(new ListQuery(Limit: MaxListedTickets)) };
    }

    private static Task<WithdrawalReport> RevokeAsync(
        HttpContext http,
        Caller caller,
        WithdrawalService service,
        string slug,
        WithdrawalRequest body,
        bool preview = false
    ) => WithdrawAsync(caller, service, slug, Withdrawal.Revoke, body, preview, http.RequestAborted);

    private static Task<WithdrawalReport> DeleteAsync(
        HttpContext http,
        Caller caller,
        WithdrawalService service,
        string slug,
        WithdrawalRequest body,
        bool preview = false
    ) => WithdrawAsync(caller, service, slug, Withdrawal.Delete, body, preview, http.RequestAborted);

    private static async Task<WithdrawalReport> WithdrawAsync(
        Caller caller,
        WithdrawalService service,
        string slug,
        Withdrawal action,
        WithdrawalRequest selection,
        bool preview,
        CancellationToken cancellationToken
    )
    {
        var ids = selection switch
        {
            ({ } listed, null) => listed,
            (null, { IsEmpty: false } filter) => await service.ListMatchingAsync(
                caller,
                slug,
                filter.Search,
                filter.ToQuery(),
                cancellationToken
            ),
            _ => throw ProblemException.ForField(
                "$",
                Translatable("Give either 'certificateIds' or a 'filter' that is not empty.")
            ),
        };
        return preview
            ? await service.PreviewAsync(caller, slug, action, ids, cancellationToken)
            : await service.WithdrawAsync(caller, slug, action, ids, progress: null);
    }
}
