using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Printing;

/// <summary>The routes that pair readers with terminals, and that print single badges there.</summary>
internal static class BadgePrinterEndpoints
{
    private const int MaxBodyBytes = 4 << 10;

    public static void MapBadgePrinters(this IEndpointRouteBuilder app)
    {
        // These are routes of an event. While Printing is switched off, they remain and say so.
        var events = app.MapModule(TallyingProduct.Module);
        var campaign = events.MapGroup("/api/campaigns/{slug}").WithTags("Readers");
        campaign
            .MapGet("badge-printers", ListAsync)
            .RequireCampaignScope(TallyScopes.Read, alternative: TallyScopes.Desk)
            .WithName("listBadgePrinters")
            .WithSummary("Lists the readers that are paired with a print terminal, and whether it can print.");
        campaign
            .MapGet("readers/{readerId}/badge-printer", GetAsync)
            .RequireCampaignScope(TallyScopes.Read, alternative: TallyScopes.Desk)
            .WithName("getBadgePrinter")
            .WithSummary("Returns the print terminal that a reader is paired with, and whether it can print.");
        campaign
            .MapPut("readers/{readerId}/badge-printer", PairAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .RequireScope(PrintScopes.TerminalService)
            .WithName("pairBadgePrinter")
            .WithAuditAction(PrintAudit.ChangeBadgePrinter)
            .WithSummary("Pairs a reader with a print terminal. Its check-ins then print one badge per attendee.")
            .Produces<BadgePrinter>()
            .Produces<BadgePrinter>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("readers/{readerId}/badge-printer", UnpairAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("unpairBadgePrinter")
            .WithAuditAction(PrintAudit.ChangeBadgePrinter)
            .WithSummary("Stops a reader's check-ins from printing badges.")
            .Produces(StatusCodes.Status204NoContent);
        campaign
            .MapPost("certificates/{certificateId}/badge", PrintAsync)
            .RequireCampaignScope(TallyScopes.Write, alternative: TallyScopes.Desk)
            .WithName("printBadge")
            .WithAuditAction(PrintAudit.PrintBadge)
            .WithSummary("Prints an attendee's badge at a terminal that is paired with one of the campaign's readers.")
            .WithDescription($"A caller can request {BadgeRequestQueue.MaxRequests} badges in ten minutes.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        events
            .MapPost("/pointage/badge", ReprintAsync)
            .WithMetadata(Envelope.Instance, new RequestSizeLimitAttribute(MaxBodyBytes))
            .LimitAttempts(TallyGuesses.Readers, TallyProblems.ReaderUnknown)
            .DisableBodyTimeout()
            .ExcludeFromDescription();
    }

    private static async Task<ListPage<BadgePrinter>> ListAsync(
        Caller caller,
        BadgePrinterService printers,
        string slug,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => (await printers.ListBadgePrintersAsync(caller, slug, cancellationToken)).Page(query);

    private static Task<BadgePrinter> GetAsync(
        Caller caller,
        BadgePrinterService printers,
        string slug,
        string readerId,
        CancellationToken cancellationToken
    ) => printers.GetBadgePrinterAsync(caller, slug, readerId, cancellationToken);

    private static async Task<IResult> PairAsync(
        Caller caller,
        BadgePrinterService printers,
        string slug,
        string readerId,
        PairBadgePrinterRequest body,
        CancellationToken cancellationToken
    )
    {
        var (printer, isNew) = await printers.PairBadgePrinterAsync(caller, slug, readerId, body, cancellationToken);
        return isNew
            ? Results.Created($"/api/campaigns/{slug}/readers/{printer.ReaderId}/badge-printer", printer)
            : Results.Ok(printer);
    }

    private static async Task<IResult> UnpairAsync(
        Caller caller,
        BadgePrinterService printers,
        string slug,
        string readerId,
        CancellationToken cancellationToken
    )
    {
        await printers.UnpairBadgePrinterAsync(caller, slug, readerId, cancellationToken);
        return Results.NoContent();
    }

    private static Task<QueuedBadge> PrintAsync(
        Caller caller,
        BadgePrinterService printers,
        string slug,
        string certificateId,
        PrintBadgeRequest body,
        CancellationToken cancellationToken
    ) => printers.PrintBadgeAsync(caller, slug, certificateId, body, cancellationToken);

    private static async Task<IResult> ReprintAsync(
        HttpContext http,
        IGrainFactory grains,
        BadgePrinterService printers,
        TimeProvider time,
        string? uuid
    )
    {
        var (reader, problem) = await grains.FindValidReaderAsync(uuid, time);
        if (reader is null)
        {
            return problem!.ToResult();
        }

        BodyLease.ChargeToDevice(http, reader.Id);
        var body = await RequestBodies.BindAsync<ReprintBadgeRequest>(http, MaxBodyBytes);
        var queued = await printers.ReprintBadgeAsync(reader.ToCaller(http), reader, body, http.RequestAborted);
        return Envelope.Success(queued);
    }
}
