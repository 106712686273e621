namespace Actors.Api.Tallying.Sources;

/// <summary>Shows an event's page and takes its form. No answer depends on who has signed up.</summary>
internal sealed class SignUpFormHandler(EventVisitLoader visits, IGrainFactory grains, MailServerProvider mailServer)
{
    private bool CanSendMail => mailServer.Current.Host is not null;

    public async Task<IResult> ShowAsync(HttpContext http, string slug)
    {
        var visit = await visits.LoadPublishedAsync(http, slug);
        var places = await grains.GetSignUpGrain(visit.Event.Slug).GetPlacesAsync();
        var input = SignUpInput.Read(FormCollection.Empty, visit.Event.Settings);
        return EventFrontPage.Create(visit, places, CanSendMail, input, StatusCodes.Status200OK);
    }

    public async Task<IResult> SubmitAsync(HttpContext http, string slug)
    {
        var visit = await visits.LoadPublishedAsync(http, slug);
        var language = visit.Language;
        var input = SignUpInput.Read(await PublicForms.ReadAsync(http), visit.Event.Settings);
        var places = await grains.GetSignUpGrain(visit.Event.Slug).GetPlacesAsync();
        if (!CanSendMail)
        {
            return EventFrontPage.Create(visit, places, CanSendMail, input, StatusCodes.Status409Conflict);
        }

        if (input.Validate(visit.Event.Settings, visit.Context.Rules, language) is { Count: > 0 } errors)
        {
            return EventFrontPage.Create(visit, places, CanSendMail, input, StatusCodes.Status400BadRequest, errors);
        }

        var caller = ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);
        var outcome = await TrySubmitAsync(visit, input, caller);
        if (outcome is SubmitSignUpStatus.Accepted)
        {
            return SignUpSentPage.Create(visit, input.Email);
        }

        var (status, text) = Explain(outcome, language);
        var refusal = new PublicFormError(outcome is SubmitSignUpStatus.Full ? "places" : null, text);
        return EventFrontPage.Create(visit, places, CanSendMail, input, status, refusal);
    }

    private static (int Status, string Text) Explain(SubmitSignUpStatus? outcome, Language language) =>
        outcome switch
        {
            SubmitSignUpStatus.Closed => (StatusCodes.Status409Conflict, language.L("Sign-up is closed")),
            SubmitSignUpStatus.Paused => (StatusCodes.Status409Conflict, language.L("Sign-up is paused")),
            SubmitSignUpStatus.Full => (
                StatusCodes.Status409Conflict,
                language.L("There are not enough places left. Ask for fewer, or come back later.")
            ),
            SubmitSignUpStatus.Invalid => (
                StatusCodes.Status409Conflict,
                language.L("The organiser has changed this form. Check your answers, and send it again.")
            ),
            SubmitSignUpStatus.TooMany => (
                StatusCodes.Status429TooManyRequests,
                language.L("There have been too many sign-ups. Try again in an hour, or contact the organiser.")
            ),
            _ => (
                StatusCodes.Status503ServiceUnavailable,
                language.L("The service did not respond. Send the form again in a moment.")
            ),
        };

    /// <summary>Returns null in an outage, so that the visitor keeps the input.</summary>
    private async Task<SubmitSignUpStatus?> TrySubmitAsync(EventVisit visit, SignUpInput input, string caller)
    {
        if (input.Questions != SignUpInput.HashQuestions(visit.Event.Settings))
        {
            return SubmitSignUpStatus.Invalid;
        }

        try
        {
            var command = input.ToCommand(visit.Context.Secret, caller, visit.Language);
            return await grains.GetSignUpGrain(visit.Event.Slug).SubmitAsync(command);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return null;
        }
    }
}
