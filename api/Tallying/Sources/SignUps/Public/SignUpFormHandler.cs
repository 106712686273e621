namespace Actors.Api.Tallying.Sources;

/// <summary>Shows an event's page and takes its form. No answer depends on who has signed up.</summary>
internal sealed class SignUpFormHandler(
    EventVisitLoader visits,
    IGrainFactory grains,
    EventSessionStore sessions,
    SessionMenuReader menus,
    OwnSignUpReader ownSignUps,
    MailboxQuotaStore quota,
    MailServerProvider mailServer
)
{
    private bool CanSendMail => mailServer.Current.Host is not null;

    public async Task<IResult> ShowAsync(HttpContext http, string slug)
    {
        var visit = await visits.LoadPublishedAsync(http, slug);
        var input = SignUpInput.Read(FormCollection.Empty, visit.Event.Settings);
        return await ShowFormAsync(http, visit, owner: null, input, StatusCodes.Status200OK);
    }

    public async Task<IResult> SubmitAsync(HttpContext http, string slug) =>
        await SubmitAsync(http, await visits.LoadPublishedAsync(http, slug), owner: null);

    /// <summary>The same form behind an emailed link, which has already proved the address.</summary>
    public async Task<IResult> HandleAdditionAsync(HttpContext http, string slug, string token)
    {
        var (visit, owner) = await visits.LoadSignUpAsync(http, slug, token);
        if (owner is null || !visit.Event.IsPublic)
        {
            return Results.LocalRedirect(visit.GetUrl(visit.Path));
        }

        if (!OwnSignUpReader.IsCurrent(visit, owner, await ownSignUps.ListAsync(visit, owner, http.RequestAborted)))
        {
            return Results.LocalRedirect(visit.GetUrl(visit.EventPath));
        }

        visit = visit with { Path = $"{visit.Path}/add" };
        if (HttpMethods.IsPost(http.Request.Method))
        {
            return await SubmitAsync(http, visit, owner);
        }

        var input = SignUpInput.Read(FormCollection.Empty, visit.Event.Settings);
        return await ShowFormAsync(http, visit, owner, input, StatusCodes.Status200OK);
    }

    private async Task<IResult> SubmitAsync(HttpContext http, EventVisit visit, SignUp? owner)
    {
        var slug = visit.Event.Slug;
        var input = SignUpInput.Read(await PublicForms.ReadAsync(http), visit.Event.Settings);
        input = input with { Email = owner?.Email ?? input.Email };
        if (!CanSendMail)
        {
            return await ShowFormAsync(http, visit, owner, input, StatusCodes.Status409Conflict);
        }

        var chosen = input.Sessions.Take(SignUpLimits.MaxSessionsPerForm).Cast<Guid?>();
        var found = await sessions.FindManyAsync(slug, chosen, http.RequestAborted);
        if (input.Validate(visit, [.. found.Values]) is { Count: > 0 } errors)
        {
            return await ShowFormAsync(http, visit, owner, input, StatusCodes.Status400BadRequest, errors);
        }

        var caller = ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);
        var command = input.ToCommand(visit.Context.Secret, caller, visit.Language);

        // Read before the command, so that the form can still be shown if the grain stops answering.
        var places = await grains.GetSignUpGrain(slug).GetPlacesAsync();
        var mayWait = await MayWaitAsync(visit, input, places);
        var isFromOwner =
            owner is not null && await quota.TryCountAdditionAsync(owner, command.Id, http.RequestAborted);
        var outcome = await TrySubmitAsync(visit, input, command with { IsFromOwner = isFromOwner });
        if (outcome is not SubmitSignUpStatus.Accepted)
        {
            var (status, text) = Explain(outcome, visit.Language);
            var refusal = new PublicFormError(outcome is SubmitSignUpStatus.Full ? "places" : null, text);
            return await ShowFormAsync(http, visit, owner, input, status, [refusal], outcome is null ? places : null);
        }

        if (!isFromOwner)
        {
            return SignUpSentPage.Create(visit, input.Email, found.Values, mayWait);
        }

        // The new form's page shows the result for each session, including refusals.
        await grains.GetSignUpGrain(slug).ConfirmAsync(command.Id);
        return Results.LocalRedirect(visit.GetUrl(visit.GetSignUpPath(command.Id)));
    }

    /// <summary>Returns whether the form has room only on a waiting list, before it gets holds of its own.</summary>
    /// <remarks>Held places count as in <see cref="SessionChoice.Free"/>, and for the same reason.</remarks>
    private async Task<bool> MayWaitAsync(EventVisit visit, SignUpInput input, SignUpPlaces ofEvent)
    {
        if (!visit.Details.HasSessions)
        {
            return IsWaitingOnly(ofEvent);
        }

        var bySession = await grains.GetSignUpGrain(visit.Event.Slug).GetSessionPlacesAsync(input.Sessions);
        return bySession.Values.Any(IsWaitingOnly);

        bool IsWaitingOnly(SignUpPlaces places)
        {
            var count = places.Types.FirstOrDefault(type => type.Type == input.Type, places.Total);
            return places.CanWait && (count.Free == 0 || count.Free + count.Held < input.Places);
        }
    }

    private async Task<IResult> ShowFormAsync(
        HttpContext http,
        EventVisit visit,
        SignUp? owner,
        SignUpInput input,
        int status,
        List<PublicFormError>? errors = null,
        SignUpPlaces? places = null
    )
    {
        var day = SessionMenuReader.FindDay(http, visit);
        var menu = await menus.ReadAsync(visit, day, http.RequestAborted);
        places ??= await grains.GetSignUpGrain(visit.Event.Slug).GetPlacesAsync();
        var view = new SignUpFormView(places, CanSendMail, menu, owner is null ? null : visit.GetSignUpPath(owner.Id));
        var path = day is null ? visit.Path : $"{visit.Path}?day={SessionMenu.Format(day.Value)}";
        return EventFrontPage.Create(visit with { Path = path }, view, input, status, errors ?? []);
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
    private async Task<SubmitSignUpStatus?> TrySubmitAsync(EventVisit visit, SignUpInput input, SubmitSignUp command)
    {
        if (input.Questions != SignUpInput.HashQuestions(visit.Event.Settings))
        {
            return SubmitSignUpStatus.Invalid;
        }

        try
        {
            return await grains.GetSignUpGrain(visit.Event.Slug).SubmitAsync(command);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return null;
        }
    }
}
