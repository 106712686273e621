namespace Actors.Api.Tallying.Sources;

/// <summary>Lets the holder of a nameless ticket give a name, once, for the certificate of attendance.</summary>
internal sealed class TicketNameHandler(
    EventVisitLoader visits,
    IGrainFactory grains,
    Tickets tickets,
    TicketOriginStore origins,
    TicketLookup lookup
)
{
    /// <summary>Asks on GET, and saves on POST.</summary>
    public async Task<IResult> HandleAsync(HttpContext http, string slug, string uuid)
    {
        var visit = await visits.LoadForLinkAsync(http, slug);
        var language = visit.Language;
        var key = http.Request.Query["key"].FirstOrDefault();
        var ticket = await lookup.FindByLinkAsync(slug, uuid, key, language, http.RequestAborted)
            ?? throw new ProblemException(Problem.NotFound);
        var ticketPage = Results.LocalRedirect(visit.GetUrl(ticket.Links.Page));
        if (ticket.AttestationObstacle is not AttestationObstacle.Nameless)
        {
            return ticketPage;
        }

        visit = visit with { Path = ticket.Links.Naming };
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            return TicketNamePage.Create(visit, name: "", StatusCodes.Status200OK);
        }

        var name = (await PublicForms.ReadAsync(http))["name"].ToString().Trim();
        if (!SignUpRules.IsValidName(name) || !TextRules.HasVisibleCharacter(name))
        {
            var advice = language.L("Enter your name, in up to {max} characters.", SignUpLimits.MaxNameLength);
            var error = new PublicFormError("name", advice);
            return TicketNamePage.Create(visit, name, StatusCodes.Status400BadRequest, error);
        }

        if (await SaveAsync(ticket.Links.Certificate, name))
        {
            return ticketPage;
        }

        var failure = language.L("Your name was not saved. Try again, or contact the organiser.");
        var refusal = new PublicFormError(Field: null, failure);
        return TicketNamePage.Create(visit, name, StatusCodes.Status409Conflict, refusal);
    }

    /// <summary>Of two names that are sent at once, the grain saves one, because both expect no name.</summary>
    private async Task<bool> SaveAsync(Guid certificate, string name)
    {
        if (await grains.GetCertificateGrain(certificate).GetAsync() is not { } saved)
        {
            return false;
        }

        if (saved.ReadHolder().Name.Full is { Length: > 0 } existing)
        {
            return existing == name;
        }

        // The mark comes first, so that the name never links this ticket to those of another person.
        await origins.MarkSelfNamedAsync(certificate, CancellationToken.None);
        ActorContext.Set(new Actor(ActorKind.Attendee));
        var edit = new TicketEdit(Name: name, Expected: saved.GetContent());
        var outcome = await tickets.ChangeAsync(saved.Campaign, certificate, edit);
        return outcome.Status is SaveCertificateStatus.Saved;
    }
}
