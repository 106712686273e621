namespace Actors.Api.Tallying.Attendees;

/// <summary>Endpoints with which staff check attendees in and out and change tickets.</summary>
internal static class StaffEndpoints
{
    public static void MapStaffActions(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(TallyScopes.Write)
            .ProducesProblem(StatusCodes.Status404NotFound);
        MapTicketActions(campaign.MapGroup("").WithTags("Certificates"));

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
            .WithAuditAction(TallyAudit.ChangeTicket)
            .WithSummary("Blocks or unblocks a certificate, or sets its ticket type or note.")
            .WithDescription("The QR code stays the same. For a lost certificate, the replacement is changed.");
        campaign
            .MapPost("certificates/{certificateId}/clear-stay", ClearStayAsync)
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("clearStay")
            .WithAuditAction(TallyAudit.ClearStay)
            .WithSummary("Takes an attendee who is not checked out off a zone's roll, without recording an exit.")
            .WithDescription(
                "The attendee's `presence` becomes `no-exit-recorded`. In any other state, nothing changes."
            );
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
            .WithAuditAction(TallyAudit.CheckIn)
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
            .WithAuditAction(TallyAudit.CheckOut)
            .WithSummary("Checks an attendee out of a zone.");
    }

    private static async Task<ClearStayResult> ClearStayAsync(
        Caller caller,
        TicketService tickets,
        string slug,
        string certificateId,
        ClearStayRequest? body
    ) => new(await tickets.ClearStayAsync(caller, slug, certificateId, body?.Zone));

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
}

/// <summary>The optional body of a request to clear a stay.</summary>
/// <param name="Zone">The ID of the zone. The default is <c>main</c>.</param>
public sealed record ClearStayRequest(string? Zone = null);

/// <summary>The result of a request to clear a stay.</summary>
/// <param name="Cleared">False if the attendee was not in the state <c>not-checked-out</c>.</param>
public sealed record ClearStayResult(bool Cleared);
