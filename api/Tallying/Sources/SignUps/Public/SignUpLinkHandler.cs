namespace Actors.Api.Tallying.Sources;

/// <summary>Answers a sign-up's secret link.</summary>
/// <remarks>Mail scanners open it, so opening it changes nothing but a hold that cannot succeed.</remarks>
internal sealed class SignUpLinkHandler(EventVisitLoader visits, IGrainFactory grains, OwnSignUpReader ownSignUps)
{
    public async Task<IResult> ShowAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        if (signUp is null || (visit.IsOver && signUp.State < SignUpState.Issuing))
        {
            return ShowRefusal(visit, ConfirmSignUpStatus.Expired);
        }

        var places = await ownSignUps.ListAsync(visit, signUp, http.RequestAborted);
        if (places.Exists(place => place.SignUp.State < SignUpState.Waiting))
        {
            var outlooks = await grains.GetSignUpGrain(slug).ReviewAsync(signUp.FormId);
            var bySignUp = outlooks.ToDictionary(outlook => outlook.SignUp);
            places = places.ConvertAll(place => place with { Outlook = bySignUp.GetValueOrDefault(place.SignUp.Id) });
            places.RemoveAll(place => place is { SignUp.State: < SignUpState.Waiting, Outlook: null });
        }

        return places.Exists(place => place.SignUp.FormId == signUp.FormId)
            ? OwnPlacesPage.Create(visit, signUp.FormId, places)
            : ShowRefusal(visit, ConfirmSignUpStatus.Expired);
    }

    public async Task<IResult> ConfirmAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        if (signUp is null)
        {
            return ShowRefusal(visit, ConfirmSignUpStatus.Expired);
        }

        // A link whose own sign-up is gone stands for the rest of its form, and must not accept another offer.
        var outcome = await grains
            .GetSignUpGrain(slug)
            .ConfirmAsync(IsLinked(visit, signUp) ? signUp.Id : signUp.FormId);
        if (outcome is not (ConfirmSignUpStatus.Booked or ConfirmSignUpStatus.Waiting))
        {
            return ShowRefusal(visit, outcome);
        }

        var isBooked = outcome == ConfirmSignUpStatus.Booked;
        var places = isBooked ? await ownSignUps.ListAsync(visit, signUp, http.RequestAborted) : [];
        return Results.LocalRedirect(visit.GetUrl(places is [{ Tickets: [var only] }] ? only.Links.Page : visit.Path));
    }

    public async Task<IResult> WithdrawAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        if (signUp is null)
        {
            return ShowWithdrawn(visit);
        }

        var places = await ownSignUps.ListAsync(visit, signUp, http.RequestAborted);
        if (!IsLinked(visit, signUp) || !await grains.GetSignUpGrain(slug).WithdrawAsync(signUp.Id))
        {
            return Results.LocalRedirect(visit.GetUrl(visit.Path));
        }

        var other = places.Find(place => place.SignUp.Id != signUp.Id && place.SignUp.State >= SignUpState.Waiting);
        return other is null
            ? ShowWithdrawn(visit)
            : Results.LocalRedirect(visit.GetUrl(visit.GetSignUpPath(other.SignUp.Id)));
    }

    /// <summary>Asks on GET, and saves on POST.</summary>
    public async Task<IResult> HandleAnswersAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        var settings = visit.Event.Settings;
        var placesPage = Results.LocalRedirect(visit.GetUrl(visit.Path));
        if (signUp is null || !visit.AcceptsAnswers)
        {
            return placesPage;
        }

        var saved = SignUpAnswersPage.ListSaved(settings, signUp);
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            return SignUpAnswersPage.Create(visit, signUp, saved, StatusCodes.Status200OK);
        }

        // An answer that was not edited may have been changed on another device since the form was shown.
        var form = await PublicForms.ReadAsync(http);
        var input = SignUpInput.Read(form, settings);
        var answers = input.Answers.Select(
            (answer, index) => form[SignUpInput.GetShownField(index)].FirstOrDefault() == answer ? saved[index] : answer
        );
        input = input with { Answers = [.. answers] };
        var errors = SignUpQuestionFields.Validate(settings.Questions, input.Answers, visit.Language).ToList();
        if (errors.Count > 0)
        {
            return SignUpAnswersPage.Create(visit, signUp, input.Answers, StatusCodes.Status400BadRequest, errors);
        }

        var isCurrent = input.Questions == SignUpInput.HashQuestions(settings);
        if (
            isCurrent && await grains.GetSignUpGrain(slug).ChangeAnswersAsync(signUp.Id, input.Answers, input.Disclosed)
        )
        {
            return placesPage;
        }

        var text = visit.Language.L("The organiser has changed this form. Check your answers, and send it again.");
        var refusal = new PublicFormError(Field: null, text);
        return SignUpAnswersPage.Create(visit, signUp, input.Answers, StatusCodes.Status409Conflict, refusal);
    }

    private static bool IsLinked(EventVisit visit, SignUp signUp) => visit.Path == visit.GetSignUpPath(signUp.Id);

    private static PageResult ShowWithdrawn(EventVisit visit) =>
        EventAdvicePage.Create(
            visit,
            visit.Language.L("Your sign-up has been deleted"),
            visit.Language.L("The event’s page shows what is still available.")
        );

    private static PageResult ShowRefusal(EventVisit visit, ConfirmSignUpStatus outcome)
    {
        var (heading, advice) = SignUpRefusals.Explain(visit, outcome);
        var status = outcome is ConfirmSignUpStatus.Expired ? StatusCodes.Status410Gone : StatusCodes.Status409Conflict;
        return EventAdvicePage.Create(visit, heading, advice, status);
    }
}
