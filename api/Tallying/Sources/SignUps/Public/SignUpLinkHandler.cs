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
        var pages = new SignUpLinkPages(visit);
        return signUp switch
        {
            { State: SignUpState.Booked } => pages.ShowTickets(
                await tickets.ListAsync(visit, signUp, http.RequestAborted)
            ),
            { State: SignUpState.Issuing } => pages.ShowIssuing(),
            _ when visit.IsOver => pages.ShowRefusal(ConfirmSignUpStatus.Expired),
            { State: SignUpState.Offered, ExpiresAt: { } until } when until > visit.Now => pages.ShowOffer(
                signUp,
                until
            ),
            { State: SignUpState.Waiting } => pages.ShowWaiting(
                signUp,
                await signUps.GetPositionAsync(slug, signUp.Id, http.RequestAborted)
            ),
            { State: SignUpState.Unconfirmed or SignUpState.Held } => pages.ShowUnconfirmed(
                signUp,
                await grains.GetSignUpGrain(slug).GetPlacesAsync()
            ),
            _ => pages.ShowRefusal(ConfirmSignUpStatus.Expired),
        };
    }

    public async Task<IResult> ConfirmAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        if (signUp is null)
        {
            return new SignUpLinkPages(visit).ShowRefusal(ConfirmSignUpStatus.Expired);
        }

        var outcome = await grains.GetSignUpGrain(slug).ConfirmAsync(signUp.Id);
        if (outcome is not (ConfirmSignUpStatus.Booked or ConfirmSignUpStatus.Waiting))
        {
            return new SignUpLinkPages(visit).ShowRefusal(outcome);
        }

        var issued = await tickets.ListAsync(visit, signUp, http.RequestAborted);
        return Results.LocalRedirect(visit.GetUrl(issued is [var only] ? only.Links.Page : visit.Path));
    }

    public async Task<IResult> WithdrawAsync(HttpContext http, string slug, string token)
    {
        var (visit, signUp) = await visits.LoadSignUpAsync(http, slug, token);
        var isGone = signUp is null || await grains.GetSignUpGrain(slug).WithdrawAsync(signUp.Id);
        return isGone ? new SignUpLinkPages(visit).ShowWithdrawn() : Results.LocalRedirect(visit.GetUrl(visit.Path));
    }
}
