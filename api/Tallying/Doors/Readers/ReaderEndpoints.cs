using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Doors;

/// <summary>Endpoints with which staff manage a campaign's readers.</summary>
internal static class ReaderEndpoints
{
    public static void MapReaders(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Readers");
        var read = campaign.MapGroup("").RequireCampaignScope(TallyScopes.Read);
        read.MapGet("readers", ListAsync)
            .WithName("listReaders")
            .WithSummary("Lists a campaign's readers.")
            .WithDescription(
                "Each item says when the reader was last online and how many scans it has yet to upload. Sort by "
                    + "`name`, `lastSeen` or `scans`."
            );
        read.MapGet("readers/{readerId}", GetAsync)
            .WithName("getReader")
            .WithSummary("Returns a reader's settings and activity, without its link.");

        var write = campaign
            .MapGroup("")
            .RequireCampaignScope(TallyScopes.Write)
            .ProducesProblem(StatusCodes.Status409Conflict);
        write
            .MapPost("readers", CreateAsync)
            .WithName("createReader")
            .WithAuditAction(TallyAudit.AddReader)
            .WithSummary("Creates a reader, and returns the URL that opens it on a phone.")
            .WithExample("""{"name":"Door A","gate":"North","direction":"both"}""");
        write
            .MapPatch("readers/{readerId}", ChangeAsync)
            .WithName("changeReader")
            .WithAuditAction(TallyAudit.SaveReader)
            .WithSummary("Changes a reader's settings. Its link stays the same.")
            .WithExample("""{"zone":"lounge","supervisor":true}""");
        write
            .MapGet("readers/{readerId}/link", GetLinkAsync)
            .WithName("getReaderLink")
            .WithAuditAction(TallyAudit.GetReaderLink)
            .WithSummary("Returns the URL that opens the reader on a phone.");
        write
            .MapPost("readers/{readerId}/end", EndAsync)
            .WithName("endReader")
            .WithAuditAction(TallyAudit.EndReader)
            .WithSummary("Expires a reader immediately.")
            .WithDescription("A reader cannot be deleted, because the scan log refers to it.");
        write
            .MapPost("readers/{readerId}/reopen", ReopenAsync)
            .WithName("reopenReader")
            .WithAuditAction(TallyAudit.ReopenReader)
            .WithSummary("Reactivates an expired reader.");
        write
            .MapPost("readers/{readerId}/replace", ReplaceAsync)
            .WithName("replaceReader")
            .WithAuditAction(TallyAudit.ReplaceReader)
            .WithSummary("Replaces a reader whose phone or URL was lost.")
            .WithDescription("The old reader expires immediately. The new reader has the same settings and a new URL.");
        write
            .MapDelete("readers/{readerId}/speed-warning", DismissSpeedWarningAsync)
            .WithName("dismissSpeedWarning")
            .WithAuditAction(TallyAudit.DismissSpeedWarning)
            .WithSummary("Dismisses the warning that a reader scanned faster than people can walk.");
    }

    private static Task<ListPage<ReaderLine>> ListAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    ) => readers.ListReadersAsync(caller, slug, query, cancellationToken);

    private static Task<ReaderLine> GetAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        string readerId,
        CancellationToken cancellationToken
    ) => readers.GetReaderAsync(caller, slug, readerId, cancellationToken);

    private static async Task<Created<ReaderLink>> CreateAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        CreateReaderRequest body
    ) => ToCreated(slug, await readers.AddReaderAsync(caller, slug, body));

    private static async Task<ReaderLine> ChangeAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        string readerId,
        ChangeReaderRequest body,
        CancellationToken cancellationToken
    ) => await readers.DescribeAsync(await readers.UpdateReaderAsync(caller, slug, readerId, body), cancellationToken);

    private static Task<ReaderLink> GetLinkAsync(Caller caller, ReaderService readers, string slug, string readerId) =>
        readers.GetReaderLinkAsync(caller, slug, readerId);

    private static async Task<ReaderLine> EndAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        string readerId,
        CancellationToken cancellationToken
    ) => await readers.DescribeAsync(await readers.EndReaderAsync(caller, slug, readerId), cancellationToken);

    private static async Task<ReaderLine> ReopenAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        string readerId,
        CancellationToken cancellationToken
    ) => await readers.DescribeAsync(await readers.ReopenReaderAsync(caller, slug, readerId), cancellationToken);

    private static async Task<Created<ReaderLink>> ReplaceAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        string readerId
    ) => ToCreated(slug, await readers.ReplaceReaderAsync(caller, slug, readerId));

    private static async Task<NoContent> DismissSpeedWarningAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        string readerId
    )
    {
        await readers.DismissSpeedWarningAsync(caller, slug, readerId);
        return TypedResults.NoContent();
    }

    private static Created<ReaderLink> ToCreated(string slug, ReaderLink link) =>
        TypedResults.Created($"/api/campaigns/{slug}/readers/{link.Id}", link);
}
