namespace Actors.Api.Permits;

/// <summary>The endpoints that connect the source of dossiers and choose the fields of a permit.</summary>
internal static class DossierSourceEndpoints
{
    public static void MapDossierSource(this IEndpointRouteBuilder app)
    {
        var source = app.MapGroup("/api/permits/source").RequireScope(Scopes.Admin);
        source
            .MapGet("", (Caller caller, DossierSourceService sources, CancellationToken cancellationToken) =>
                sources.GetDossierSourceAsync(caller, cancellationToken)
            )
            .WithName("getDossierSource")
            .WithSummary("Returns the source of dossiers, without its token, and the mapping of its fields.");
        source
            .MapPut("", (Caller caller, DossierSourceService sources, DossierSourceRequest body) =>
                sources.SaveDossierSourceAsync(caller, body)
            )
            .WithName("putDossierSource")
            .WithAuditAction(PermitAudit.SaveDossierSource)
            .WithSummary(
                "Replaces the source of dossiers and the mapping, and starts the `validity-checks` schedule. "
                    + "Without `procedureNumber`, the source is disconnected. No dossier is deleted, but the permits "
                    + "from an earlier source become `may_be_outdated` until they are kept or purged."
            );
        source
            .MapPost("test", (Caller caller, DossierSourceService sources, DossierSourceRequest body) =>
                sources.TestDossierSourceAsync(caller, body)
            )
            .AsLongRunning()
            .WithName("testDossierSource")
            .WithAuditAction(PermitAudit.TestDossierSource)
            .WithSummary("Lists a source's fields and tries a mapping on its latest dossiers. Nothing is saved.");
        source
            .MapGet(
                "earlier-dossiers",
                (Caller caller, DossierSourceService sources, CancellationToken cancellationToken) =>
                    sources.SummarizeEarlierDossiersAsync(caller, cancellationToken)
            )
            .WithName("countEarlierDossiers")
            .WithSummary("Counts the dossiers from sources that are no longer connected.");
        source
            .MapPost("earlier-dossiers/purge", PurgeAsync)
            .WithName("purgeEarlierDossiers")
            .WithAuditAction(PermitAudit.DeleteEarlierDossiers)
            .WithSummary(
                "Deletes up to 5,000 dossiers from sources that are no longer connected, with their alerts and "
                    + "permits. Repeat the request until none are left."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);
        source
            .MapPost("earlier-dossiers/keep", KeepAsync)
            .WithName("keepEarlierDossiers")
            .WithAuditAction(PermitAudit.KeepEarlierDossiers)
            .WithSummary(
                "Keeps up to 5,000 dossiers from sources that are no longer connected, and turns their permits into "
                    + "entered ones. Repeat the request until none are left."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<KeptDossiersResponse> KeepAsync(
        Caller caller,
        DossierSourceService sources,
        KeepDossiersRequest body
    ) => new(await sources.KeepEarlierDossiersAsync(caller, body.CompleteOrigin));

    private static async Task<PurgedDossiersResponse> PurgeAsync(
        Caller caller,
        DossierSourceService sources,
        PurgeDossiersRequest body
    ) => new(await sources.DeleteEarlierDossiersAsync(caller, body.CompleteOrigin));
}

/// <summary>A request to delete the dossiers from earlier sources.</summary>
/// <param name="CompleteOrigin">
/// The value that was returned with their count. If the source has changed since, nothing is deleted.
/// </param>
internal sealed record PurgeDossiersRequest(string CompleteOrigin);

/// <summary>How many dossiers from earlier sources a request deleted.</summary>
internal sealed record PurgedDossiersResponse(long Deleted);

/// <summary>A request to keep the dossiers from earlier sources.</summary>
/// <param name="CompleteOrigin">
/// The value that was returned with their count. If the source has changed since, nothing is done.
/// </param>
internal sealed record KeepDossiersRequest(string CompleteOrigin);

/// <summary>How many dossiers from earlier sources a request kept.</summary>
internal sealed record KeptDossiersResponse(long Kept);
