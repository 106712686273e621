namespace Actors.Api.Tallying.Sources;

/// <summary>Answers a sign-up's secret link. Mail scanners open it, so only a post changes anything.</summary>
internal sealed class SignUpLinkHandler(
    EventVisitLoader visits,
    IGrainFactory grains,
    SignUpStore signUps,
    OwnTicketReader tickets
)
{
    public async Task<IResult> ShowAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        return signUp switch
        {
            { State: SignUpState.Booked } => SignUpBookedPage.Create(
                visit,
                await tickets.ListAsync(visit, signUp, http.RequestAborted)
            ),
            { State: SignUpState.Issuing } => SignUpIssuingPage.Create(visit),
            _ when visit.IsOver => ShowRefusal(visit, ConfirmSignUpStatus.Expired),
            { State: SignUpState.Offered, ExpiresAt: { } until } when until > visit.Now => SignUpOfferPage.Create(
                visit,
                signUp,
                until
            ),
            { State: SignUpState.Waiting } => SignUpWaitingPage.Create(
                visit,
                signUp,
                await signUps.GetPositionAsync(slug, signUp.Id, http.RequestAborted)
            ),
            { State: SignUpState.Unconfirmed or SignUpState.Held } => SignUpUnconfirmedPage.Create(
                visit,
                signUp,
                await grains.GetSignUpGrain(slug).GetPlacesAsync()
            ),
            _ => ShowRefusal(visit, ConfirmSignUpStatus.Expired),
        };
    }

    public async Task<IResult> ConfirmAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        if (signUp is null)
        {
            return ShowRefusal(visit, ConfirmSignUpStatus.Expired);
        }

        var outcome = await grains.GetSignUpGrain(slug).ConfirmAsync(signUp.Id);
        if (outcome is not (ConfirmSignUpStatus.Booked or ConfirmSignUpStatus.Waiting))
        {
            return ShowRefusal(visit, outcome);
        }

        var issued = await tickets.ListAsync(visit, signUp, http.RequestAborted);
        return Results.LocalRedirect(visit.GetUrl(issued is [var only] ? only.Links.Page : visit.Path));
    }

    public async Task<IResult> WithdrawAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        var isGone = signUp is null || await grains.GetSignUpGrain(slug).WithdrawAsync(signUp.Id);
        return isGone ? ShowWithdrawn(visit) : Results.LocalRedirect(visit.GetUrl(visit.Path));
    }

    private static PageResult ShowWithdrawn(EventVisit visit) =>
        EventAdvicePage.Create(
            visit,
            visit.Language.L("Your sign-up has been deleted"),
            visit.Language.L("You can sign up again while sign-up is open.")
        );

    private static PageResult ShowRefusal(EventVisit visit, ConfirmSignUpStatus outcome)
    {
        var language = visit.Language;
        var (heading, advice) = outcome switch
        {
            _ when visit.IsOver => (
                language.L("This event is over"),
                language.L("Thank you for your interest. Look out for our next events.")
            ),
            ConfirmSignUpStatus.AlreadySignedUp => (
                language.L("You have already signed up"),
                language.L("Your earlier sign-up still applies. To replace it, cancel it with the link in its email.")
            ),
            ConfirmSignUpStatus.HasTicket => (
                language.L("This address already has a ticket"),
                language.L("You can request it on the event’s page. If you need another one, contact the organiser.")
            ),
            ConfirmSignUpStatus.Full => (
                language.L("This event is full"),
                language.L("Places can become free again, so come back later.")
            ),
            ConfirmSignUpStatus.Paused => (
                language.L("Sign-up is paused"),
                language.L("After a technical problem, the organiser is checking the places. Please try again later.")
            ),
            ConfirmSignUpStatus.Closed => (
                language.L("Sign-up is closed"),
                language.L("If you would still like to come, contact the organiser.")
            ),
            _ => (language.L("This link has expired"), language.L("You can sign up again while sign-up is open.")),
        };
        var status = outcome is ConfirmSignUpStatus.Expired ? StatusCodes.Status410Gone : StatusCodes.Status409Conflict;
        return EventAdvicePage.Create(visit, heading, advice, status);
    }
}
