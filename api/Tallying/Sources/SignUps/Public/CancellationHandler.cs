namespace Actors.Api.Tallying.Sources;

/// <summary>Lets attendees cancel. A ticket's link reaches one ticket, a sign-up's those of its address.</summary>
internal sealed class CancellationHandler(
    EventVisitLoader visits,
    IGrainFactory grains,
    TicketLookup lookup,
    OwnSignUpReader ownSignUps,
    TicketCancellations cancellations
)
{
    /// <summary>Asks on GET, and cancels on POST.</summary>
    public async Task<IResult> HandleTicketAsync(HttpContext http, string slug, string uuid)
    {
        var visit = await visits.LoadForLinkAsync(http, slug);
        var key = http.Request.Query["key"].FirstOrDefault();
        var ticket = await lookup.FindByLinkAsync(slug, uuid, key, visit.Language, http.RequestAborted)
            ?? throw new ProblemException(Problem.NotFound);

        // The page of a cancelled ticket says so, and makes the service worker remove the saved copy.
        var ticketPage = Results.LocalRedirect(visit.GetUrl(ticket.Links.Page));
        if (ticket.Status is not TicketStatus.Valid)
        {
            return ticketPage;
        }

        visit = visit with { Path = ticket.Links.Page };
        if (!await cancellations.CanCancelAsync(ticket, http.RequestAborted))
        {
            var obstacle = ticket.IsOver(visit.Now) ? CancelTicketStatus.EventOver : CancelTicketStatus.NotCancellable;
            return CancellationResultPage.Create(visit, [(ticket, obstacle)]);
        }

        if (!HttpMethods.IsPost(http.Request.Method))
        {
            return CancellationPage.CreateForTicket(visit, ticket);
        }

        var outcome = await CancelAsync(ticket);
        return outcome is CancelTicketStatus.Cancelled
            ? ticketPage
            : CancellationResultPage.Create(visit, [(ticket, outcome)]);
    }

    /// <summary>Asks on GET, and cancels the selected tickets on POST.</summary>
    public async Task<IResult> HandleBookingAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        var bookingPage = Results.LocalRedirect(visit.GetUrl(visit.Path));
        var places = signUp is null ? [] : await ownSignUps.ListAsync(visit, signUp, http.RequestAborted);
        var own = places.SelectMany(place => place.Tickets).Where(ticket => !ticket.IsOver(visit.Now)).ToList();
        if (own.Count == 0)
        {
            return bookingPage;
        }

        if (!HttpMethods.IsPost(http.Request.Method))
        {
            return CancellationPage.CreateForBooking(visit, own, StatusCodes.Status200OK);
        }

        var selected = (await PublicForms.ReadAsync(http))["ticket"];
        if (selected.Count == 0)
        {
            var error = new PublicFormError(Field: null, visit.Language.L("Select at least one ticket."));
            return CancellationPage.CreateForBooking(visit, own, StatusCodes.Status400BadRequest, error);
        }

        List<(IssuedTicket, CancelTicketStatus)> results = [];
        foreach (var ticket in own.Where(ticket => selected.Contains(ticket.PublicId, StringComparer.Ordinal)))
        {
            results.Add((ticket, await CancelAsync(ticket)));
        }

        return results.Count == 0 ? bookingPage : CancellationResultPage.Create(visit, results);
    }

    private Task<CancelTicketStatus> CancelAsync(IssuedTicket ticket) =>
        grains.GetSignUpGrain(ticket.Links.Campaign).CancelTicketAsync(ticket.Links.Certificate);
}
