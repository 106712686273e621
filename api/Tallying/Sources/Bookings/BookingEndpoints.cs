using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Sources;

/// <summary>Endpoints that read and save a booking.</summary>
internal static class BookingEndpoints
{
    private const string Example = """
        {"reference":"ORD7","buyerName":"Jo Falk","buyerEmail":"jo@example.org",
         "tickets":[{"id":"3c9e1f52-7b0a-4c57-8d21-6f4a9b0e7c13","name":"Sam Falk"}]}
        """;

    public static void MapBookings(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Certificates");
        campaign
            .MapGet("bookings/{bookingId}", GetAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("getBooking")
            .WithAuditAction(TallyAudit.ViewBooking)
            .WithSummary("Returns a booking with its tickets.");
        campaign
            .MapPost("bookings", SaveAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxEntityBytes))
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithExample(Example)
            .WithName("saveBooking")
            .WithAuditAction(TallyAudit.SaveBooking)
            .WithSummary("Adds a booking, or changes the one with this reference.")
            .WithDescription("The request is safe to retry. It creates no second ticket, transfer or email.");
    }

    private static async Task<BookingView> GetAsync(
        Caller caller,
        BookingService bookings,
        string slug,
        string bookingId,
        CancellationToken cancellationToken
    ) =>
        await bookings.FindBookingAsync(
            caller,
            slug,
            RouteValues.ParseUuid(bookingId, Problem.NotFound),
            cancellationToken
        ) ?? throw new ProblemException(Problem.NotFound);

    private static async Task<Results<Ok<BookingView>, Created<BookingView>>> SaveAsync(
        Caller caller,
        BookingService bookings,
        string slug,
        BookingRequest body
    )
    {
        var saved = await bookings.SaveBookingAsync(caller, slug, body);
        var view = BookingView.From(saved.Booking, saved.Tickets) with { SentTickets = saved.SentTickets };
        return saved.IsNew
            ? TypedResults.Created($"/api/campaigns/{slug}/bookings/{view.Id}", view)
            : TypedResults.Ok(view);
    }
}
