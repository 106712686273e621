namespace Actors.Api.Tallying.Sources;

/// <summary>Lets the owner of an address move the tickets of one session to another.</summary>
internal sealed class DateChangeHandler(
    EventVisitLoader visits,
    IGrainFactory grains,
    OwnSignUpReader ownSignUps,
    SessionMenuReader menus
)
{
    /// <summary>Asks on GET, and changes the date of the selected tickets on POST.</summary>
    public async Task<IResult> HandleAsync(HttpContext http, string slug, string token, string sessionId)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        var from = RouteValues.ParseUuid(sessionId, Problem.NotFound);
        if (signUp is null)
        {
            return Results.LocalRedirect(visit.GetUrl(visit.Path));
        }

        var own = await ListTicketsAsync(http, visit, signUp);
        var party = own.FindAll(ticket => ticket.SessionId == from);
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            return await ShowAsync(http, visit, new(party, party, To: null), StatusCodes.Status200OK);
        }

        // A form that is sent twice names tickets that have already left the session.
        var form = await PublicForms.ReadAsync(http);
        var selected = own.FindAll(ticket => form["ticket"].Contains(ticket.PublicId, StringComparer.Ordinal));
        Guid? to = Guid.TryParse(form["session"].FirstOrDefault(), out var chosen) && chosen != from ? chosen : null;
        var input = new DateChangeInput(party, selected, to);
        if (input.FindError(visit.Language) is { } error)
        {
            return await ShowAsync(http, visit, input, StatusCodes.Status400BadRequest, error);
        }

        var certificates = selected.Select(ticket => ticket.Links.Certificate);
        var caller = ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);
        var command = new ChangeDate(signUp.Id, [.. certificates], from, chosen, visit.Language.Code, caller);
        var status = await grains.GetSignUpGrain(slug).ChangeDateAsync(command);
        if (status != ChangeDateStatus.Changed)
        {
            var refusal = new PublicFormError(Field: null, Explain(visit, status));
            var httpStatus =
                status == ChangeDateStatus.ShareReached
                    ? StatusCodes.Status429TooManyRequests
                    : StatusCodes.Status409Conflict;
            return await ShowAsync(http, visit, input, httpStatus, refusal);
        }

        var current = await ListTicketsAsync(http, visit, signUp);
        return DateChangedPage.Create(
            visit,
            current.FindAll(ticket => command.Certificates.Contains(ticket.Links.Certificate))
        );
    }

    private static string Explain(EventVisit visit, ChangeDateStatus status)
    {
        var language = visit.Language;
        var reason = status switch
        {
            ChangeDateStatus.Full => language.L("The new date does not have enough places left."),
            ChangeDateStatus.Closed => language.L("Sign-up is not open at the moment."),
            ChangeDateStatus.Unavailable => language.L("The new date is not available for these tickets."),
            ChangeDateStatus.HasPlace => language.L(
                "One of these people already has a place on the new date, or is waiting for one."
            ),
            ChangeDateStatus.LimitReached => SignUpRefusals.DescribeLimit(
                visit.Event.Settings,
                visit.Details,
                language
            ),
            ChangeDateStatus.TooMany => language.L("These tickets have been changed too often. Try again tomorrow."),
            ChangeDateStatus.ShareReached => language.L(
                "There have been too many sign-ups. Try again in an hour, or contact the organiser."
            ),
            _ => null,
        };
        return reason is null
            ? language.L(
                "A ticket has been used, blocked or changed, so its date cannot be changed here. Contact the organiser."
            )
            : $"{reason} {language.L("You keep your current date.")}";
    }

    private async Task<List<IssuedTicket>> ListTicketsAsync(HttpContext http, EventVisit visit, SignUp signUp)
    {
        var places = await ownSignUps.ListAsync(visit, signUp, http.RequestAborted);
        return [.. places.SelectMany(place => place.Tickets).Where(ticket => !ticket.IsOver(visit.Now))];
    }

    private async Task<IResult> ShowAsync(
        HttpContext http,
        EventVisit visit,
        DateChangeInput input,
        int status,
        params PublicFormError[] errors
    )
    {
        // The menu would show the sessions of an unpublished page.
        var day = SessionMenuReader.FindDay(http, visit);
        var mayChange = input.Party.Count > 0 && visit.Event.IsPublic;
        if (!mayChange || await menus.ReadAsync(visit, day, http.RequestAborted) is not { } menu)
        {
            return Results.LocalRedirect(visit.GetUrl(visit.Path));
        }

        return DateChangePage.Create(visit, day, menu, input, status, errors);
    }
}
