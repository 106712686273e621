namespace Actors.Api.Tallying.Sources;

/// <summary>Lets the holder of a nameless ticket give a name, once, for the certificate of attendance.</summary>
internal sealed class TicketNameHandler(
    EventVisitLoader visits,
    IGrainFactory grains,
    Tickets tickets,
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
            return Ask(visit, name: "");
        }

        var name = (await PublicForms.ReadAsync(http))["name"].ToString().Trim();
        if (!SignUpRules.IsValidName(name) || !TextRules.HasVisibleCharacter(name))
        {
            var advice = language.L("Enter your name, in up to {max} characters.", SignUpLimits.MaxNameLength);
            return Ask(visit, name, new PublicFormError("name", advice)) with
            {
                Status = StatusCodes.Status400BadRequest,
            };
        }

        if (await SaveAsync(ticket.Links.Certificate, name))
        {
            return ticketPage;
        }

        var failure = language.L("Your name was not saved. Try again, or contact the organiser.");
        return Ask(visit, name, new PublicFormError(Field: null, failure)) with
        {
            Status = StatusCodes.Status409Conflict,
        };
    }

    private static EventPageLayout Ask(EventVisit visit, string name, params PublicFormError[] errors)
    {
        var language = visit.Language;
        var fields = new PublicFormFields(errors, language);
        SafeHtml attributes = $"""autocomplete="name" maxlength="{SignUpLimits.MaxNameLength}" required""";
        return new(
            visit,
            language.L("Certificate of attendance"),
            $"""
            <p>{language.L("Who came with this ticket? Once the name is saved, only the organiser can change it.")}</p>
            <form method="post" action="{visit.GetUrl(visit.Path)}">
            {fields.RenderFormError()}
            {fields.RenderInput("name", language.L("Full name"), name, attributes)}
            <button class="button button-primary">{language.L("Save the name")}</button>
            </form>
            """
        );
    }

    /// <summary>Of two names that are sent at once, the grain saves one, because both expect no name.</summary>
    private async Task<bool> SaveAsync(Guid certificate, string name)
    {
        if (await grains.GetCertificateGrain(certificate).GetAsync() is not { } saved)
        {
            return false;
        }

        if (Attendee.FindName(saved.Data) is { } existing)
        {
            return existing == name;
        }

        var edit = new TicketEdit(Name: name, Expected: saved.GetContent());
        var outcome = await tickets.ChangeAsync(saved.Campaign, certificate, edit);
        return outcome.Status is SaveCertificateStatus.Saved;
    }
}
