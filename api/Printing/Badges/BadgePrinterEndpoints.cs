using Actors.Api.Tallying;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Printing;

/// <summary>The routes that pair readers with terminals, and that print single badges there.</summary>
internal static class BadgePrinterEndpoints
{
    private const int MaxBodyBytes = 4 << 10;

    public static void MapBadgePrinters(this IEndpointRouteBuilder app)
    {
        // These are routes of an event. While Printing is switched off, they remain and say so.
        var events = app.MapModule(TallyingGrainModule.Product);
        var campaign = events
            .MapGroup("/api/campaigns/{slug}")
            .WithTags("Readers")
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaign
            .MapGet("badge-printers", ListAsync)
            .RequireCampaignScope(TallyScopes.Read, alternative: TallyScopes.Desk)
            .WithName("listBadgePrinters")
            .WithSummary("Lists the readers that are paired with a print terminal, and whether it can print.");
        campaign
            .MapPut("readers/{readerId}/badge-printer", PairAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .RequireScope(PrintScopes.TerminalService)
            .WithName("pairBadgePrinter")
            .WithSummary("Pairs a reader with a print terminal. Its check-ins then print one badge per attendee.")
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("readers/{readerId}/badge-printer", UnpairAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("unpairBadgePrinter")
            .WithSummary("Stops a reader's check-ins from printing badges.")
            .Produces(StatusCodes.Status204NoContent);
        campaign
            .MapPost("certificates/{uuid}/badge", PrintAsync)
            .RequireCampaignScope(TallyScopes.Write, alternative: TallyScopes.Desk)
            .WithName("printBadge")
            .WithSummary("Prints an attendee's badge at a terminal that is paired with one of the campaign's readers.")
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        events
            .MapPost("/pointage/badge", ReprintAsync)
            .WithMetadata(Envelope.Instance, new RequestSizeLimitAttribute(MaxBodyBytes))
            .LimitAttempts(TallyGuesses.Readers, TallyProblems.ReaderUnknown)
            .DisableBodyTimeout()
            .WithTags("Readers' pages")
            .WithName("reprintBadge")
            .WithSummary("Prints the badge of a checked-in attendee at the terminal that the reader is paired with.")
            .WithDescription($"A reader can request {BadgeRequestQueue.MaxRequests} badges in ten minutes.")
            .WithExample(PrintExamples.ReprintBadgeRequest, PrintExamples.ReprintBadgeResponse)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static Task<BadgePrinterList> ListAsync(
        Caller caller,
        BadgePrinterService printers,
        string slug,
        CancellationToken cancellationToken
    ) => printers.ListBadgePrintersAsync(caller, slug, cancellationToken);

    private static Task<BadgePrinter> PairAsync(
        Caller caller,
        BadgePrinterService printers,
        string slug,
        string readerId,
        PairBadgePrinterRequest body,
        CancellationToken cancellationToken
    ) => printers.PairBadgePrinterAsync(caller, slug, readerId, body, cancellationToken);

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
        string uuid,
        PrintBadgeRequest body,
        CancellationToken cancellationToken
    ) => printers.PrintBadgeAsync(caller, slug, uuid, body, cancellationToken);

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
