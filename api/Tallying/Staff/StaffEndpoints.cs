namespace Actors.Api.Tallying;

/// <summary>Endpoints with which staff check attendees in and out, change tickets and void a reader's scans.</summary>
internal static class StaffEndpoints
{
    private const string BackgroundDescription =
        "The response is 200 when the work is complete. Otherwise it is 202, the work continues in the background, "
        + "and `Location` gives the URL of its progress.";

    public static void MapStaffActions(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(TallyScopes.Write)
            .ProducesProblem(StatusCodes.Status404NotFound);
        MapTicketActions(campaign.MapGroup("").WithTags("Certificates"));
        MapCheckOut(campaign.MapGroup("").WithTags("Campaigns"));
        MapReaderActions(campaign.MapGroup("readers/{readerId}").WithTags("Readers"));

        var desk = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(TallyScopes.Write, alternative: TallyScopes.Desk)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithTags("Certificates");
        MapSingleScans(desk);
    }

    private static void MapTicketActions(RouteGroupBuilder campaign)
    {
        campaign
            .MapPatch("certificates/{certificateId}", ChangeTicketAsync)
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("changeCertificate")
            .WithSummary("Blocks or unblocks a certificate, or sets its ticket type or note.")
            .WithDescription("The QR code stays the same. For a lost certificate, the replacement is changed.");
    }

    private static void MapSingleScans(RouteGroupBuilder campaign)
    {
        campaign
            .MapPost(
                "certificates/{certificateId}/check-in",
                (Caller caller, TicketService tickets, string slug, string certificateId, StaffScanRequest? body) =>
                    tickets.CheckInAsync(caller, slug, certificateId, body ?? new StaffScanRequest())
            )
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("checkInAttendee")
            .WithSummary("Checks an attendee in to a zone, if its rules allow it.")
            .WithDescription(
                "A refusal is recorded and also has the status 200, so check `answer`. To admit the attendee anyway, "
                    + "send a new request that lists the refusal in `override`. That needs the scope `tally.write`. "
                    + "A certificate that was replaced or transferred is refused as `revoked`."
            );
        campaign
            .MapPost(
                "certificates/{certificateId}/check-out",
                (Caller caller, TicketService tickets, string slug, string certificateId, StaffScanRequest? body) =>
                    tickets.CheckOutAsync(caller, slug, certificateId, body ?? new StaffScanRequest())
            )
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("checkOutAttendee")
            .WithSummary("Checks an attendee out of a zone.");
    }

    private static void MapCheckOut(RouteGroupBuilder campaign)
    {
        campaign
            .MapPost("check-out", CheckOutEverybodyAsync)
            .Produces<CheckOutProgress>()
            .Produces<CheckOutProgress>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithName("checkOutEverybody")
            .WithSummary("Checks out all attendees who are inside a zone, or inside any zone.")
            .WithDescription(BackgroundDescription);
        campaign
            .MapGet("check-out", async (Caller caller, BulkScanService bulk, string slug, string? zone) =>
                CheckOutProgress.From(await bulk.GetCheckOutProgressAsync(caller, slug, zone))
            )
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithName("getCheckOutProgress")
            .WithSummary("Returns the progress of the latest check-out of a zone, or of all zones.");
    }

    private static void MapReaderActions(RouteGroupBuilder reader)
    {
        reader
            .MapPost("void", VoidScansAsync)
            .Produces<VoidProgress>()
            .Produces<VoidProgress>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithName("voidReaderScans")
            .WithSummary("Undoes a reader's entries and exits since a given time, and revokes its walk-ins.")
            .WithDescription($"{BackgroundDescription} Repeat the request to include scans that were uploaded later.");
        reader
            .MapGet("void", async (Caller caller, BulkScanService bulk, string slug, string readerId) =>
                VoidProgress.From(await bulk.GetVoidProgressAsync(caller, slug, readerId))
            )
            .WithName("getVoidProgress")
            .WithSummary("Returns the progress of the latest request to void a reader's scans.");
        reader
            .MapDelete("speed-warning", DismissSpeedWarningAsync)
            .Produces(StatusCodes.Status204NoContent)
            .WithName("dismissSpeedWarning")
            .WithSummary("Dismisses the warning that a reader scanned faster than people can walk.");
    }

    private static async Task<CertificateView> ChangeTicketAsync(
        Caller caller,
        TicketService tickets,
        CertificateService certificates,
        string slug,
        string certificateId,
        ChangeTicketRequest body
    )
    {
        var id = await tickets.ChangeTicketAsync(caller, slug, certificateId, body);
        return CertificateView.From(await certificates.GetCertificateAsync(caller, slug, id.ToString()));
    }

    private static async Task<IResult> CheckOutEverybodyAsync(
        Caller caller,
        BulkScanService bulk,
        string slug,
        string? zone,
        CheckOutRequest? body
    )
    {
        // Accept the zone in the query too, as the progress URL has it. Ignoring it would empty every zone.
        zone = body?.Zone ?? zone;
        var progress = await bulk.CheckOutEverybodyAsync(caller, slug, zone);
        var query = zone is null ? "" : $"?zone={zone}";
        return ToResult(progress, CheckOutProgress.From(progress), $"/api/campaigns/{slug}/check-out{query}");
    }

    private static async Task<IResult> VoidScansAsync(
        HttpContext http,
        Caller caller,
        BulkScanService bulk,
        EntryRulesLookup rules,
        string slug,
        string readerId,
        VoidScansRequest? body
    )
    {
        // Voiding cannot be reversed, so never fall back to "all scans" because of a misplaced or empty value.
        var isAmbiguous = http.Request.Query.ContainsKey("since") || body?.Since is "";
        if (isAmbiguous || !Times.TryParse(body?.Since, await rules.GetTimeZoneAsync(slug), out var since))
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("Send 'since' in the JSON body, as an ISO 8601 time or a number of seconds since 1970.")
            );
        }

        var progress = await bulk.VoidScansAsync(caller, slug, readerId, since, endReader: body is { End: true });
        return ToResult(progress, VoidProgress.From(progress), http.Request.Path.ToUriComponent());
    }

    private static async Task<IResult> DismissSpeedWarningAsync(
        Caller caller,
        ReaderService readers,
        string slug,
        string readerId
    )
    {
        await readers.DismissSpeedWarningAsync(caller, slug, readerId);
        return Results.NoContent();
    }

    private static IResult ToResult<T>(BulkScanProgress progress, T body, string progressPath) =>
        progress.Status == BulkScanStatus.Done ? Results.Ok(body) : Results.Accepted(progressPath, body);
}
