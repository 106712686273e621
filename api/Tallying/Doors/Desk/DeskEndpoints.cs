namespace Actors.Api.Tallying.Doors;

/// <summary>The endpoints of the check-in desk.</summary>
internal static class DeskEndpoints
{
    public static void MapDesk(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/desks", ListAsync)
            .RequireScopeForAnyCampaign(TallyScopes.Desk)
            .WithTags("Campaigns")
            .WithName("listDesks")
            .WithSummary("Lists the open campaigns at whose check-in desk the token can work, newest first.");
        app.MapGet("/api/campaigns/{slug}/desk", GetAsync)
            .RequireCampaignScope(TallyScopes.Desk)
            .WithTags("Campaigns")
            .WithName("getDesk")
            .WithSummary("Returns the names of a campaign, its zones and its ticket types, for the check-in desk.");
        app.MapPost("/api/campaigns/{slug}/desk/search", SearchAsync)
            .RequireCampaignScope(TallyScopes.Desk)
            .WithTags("Campaigns")
            .WithName("searchAtDesk")
            .WithAuditAction(TallyAudit.SearchAtDesk)
            .WithSummary("Finds up to 10 attendees for checking them in or out.")
            .WithDescription(
                "There is no paging: if `total` is higher, use a more specific search. "
                    + $"Each token can search {DeskService.MaxSearches} times in ten minutes."
            )
            .WithExample("""{"search":"Lovelace"}""");
        app.MapGet("/api/campaigns/{slug}/desk/bookings/{bookingId}", ListBookingAsync)
            .RequireCampaignScope(TallyScopes.Desk)
            .WithTags("Campaigns")
            .WithName("listBookingAtDesk")
            .WithAuditAction(TallyAudit.ViewBooking)
            .WithSummary("Lists the tickets of a booking, for checking them in. It counts as a search.");
        app.MapPost("/api/campaigns/{slug}/desk/walk-ins/{certificateId}/renew", RenewWalkInAsync)
            .RequireCampaignScope(TallyScopes.Write, alternative: TallyScopes.Desk)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithTags("Campaigns")
            .WithName("renewWalkInAtDesk")
            .WithAuditAction(TallyAudit.RenewWalkIn)
            .WithSummary("Makes the ticket of a walk-in who has returned valid for the present visit.")
            .WithDescription(
                "It changes only a ticket that a search calls `renewable`, and can be repeated. Check the ticket in "
                    + "afterwards."
            );
    }

    private static Task<WalkInRenewal> RenewWalkInAsync(
        Caller caller,
        DeskService desk,
        string slug,
        string certificateId
    ) => desk.RenewWalkInAsync(caller, slug, RouteValues.ParseUuid(certificateId, TallyProblems.CertificateUnknown));

    private static async Task<ListPage<DeskLine>> ListAsync(
        Caller caller,
        DeskService desk,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var campaigns = await desk.ListCampaignsAsync(caller, query, cancellationToken);
        return campaigns.Select(campaign => new DeskLine(campaign.Slug, campaign.Name));
    }

    private static async Task<DeskView> GetAsync(Caller caller, DeskService desk, string slug)
    {
        var (name, rules) = await desk.GetCampaignAsync(caller, slug);
        return new DeskView(
            slug,
            name,
            [.. rules.Zones.Select(zone => new DeskLabel(zone.Id, zone.Name))],
            [.. rules.Types.Select(type => new DeskLabel(type.Id, type.Name))]
        );
    }

    private static async Task<ListPage<DeskAttendee>> ListBookingAsync(
        Caller caller,
        DeskService desk,
        string slug,
        string bookingId,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var id = RouteValues.ParseUuid(bookingId, Problem.NotFound);
        var tickets = await desk.ListBookingAtDeskAsync(caller, slug, id, cancellationToken);
        return tickets.Page(query, ticket => ticket.Name);
    }

    private static Task<ListPage<DeskAttendee>> SearchAsync(
        Caller caller,
        DeskService desk,
        string slug,
        DeskSearchRequest body,
        CancellationToken cancellationToken
    ) => desk.SearchAtDeskAsync(caller, slug, body.Search, cancellationToken);
}
