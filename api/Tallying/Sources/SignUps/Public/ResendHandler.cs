namespace Actors.Api.Tallying.Sources;

/// <summary>The page on which an attendee asks for a ticket again. It answers every address alike.</summary>
internal sealed class ResendHandler(
    EventVisitLoader visits,
    IGrainFactory grains,
    MailServerProvider mailServer,
    AttemptCounter counter
)
{
    /// <summary>The requests from one network in ten minutes. A queue at the door shares the venue's address.</summary>
    public const int MaxRequests = 30;

    private const string CounterName = "lost-tickets";

    public async Task<IResult> ShowAsync(HttpContext http, string slug) =>
        ShowForm(await LoadAsync(http, slug), email: "", StatusCodes.Status200OK);

    public async Task<IResult> SubmitAsync(HttpContext http, string slug)
    {
        var visit = await LoadAsync(http, slug);
        var language = visit.Language;
        var email = SignUpInput.Read(await PublicForms.ReadAsync(http), visit.Event.Settings).Email;
        if (mailServer.Current.Host is null)
        {
            return ShowForm(visit, email, StatusCodes.Status409Conflict);
        }

        if (SignUpInput.ValidateEmail(email, language).FirstOrDefault() is { } error)
        {
            return ShowForm(visit, email, StatusCodes.Status400BadRequest, error);
        }

        if (!await TryCountAsync(http, slug))
        {
            var text = language.L("You have done this too often. Try again in a few minutes.");
            return ShowForm(visit, email, StatusCodes.Status429TooManyRequests, new PublicFormError(Field: null, text));
        }

        await grains.GetSignUpGrain(slug).ResendTicketsAsync(email, language.Code);
        var advice = language.L(
            "If this address has tickets, we will email them, unless we did so recently. Also check your spam folder."
        );
        return EventAdvicePage.Create(visit, language.L("Check your email"), advice);
    }

    private async Task<EventVisit> LoadAsync(HttpContext http, string slug)
    {
        var visit = await visits.LoadPublishedAsync(http, slug);
        return visit with { Path = visit.ResendPath };
    }

    private async Task<bool> TryCountAsync(HttpContext http, string slug)
    {
        var key = $"{slug} {ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress)}";
        await counter.AddAsync(CounterName, key, http.RequestAborted);
        var count = await counter.GetCountAsync(CounterName, key, http.RequestAborted);
        if (count.EstimatedCount <= MaxRequests)
        {
            return true;
        }

        http.SetRetryAfter(GuessLimiter.GetRetryAfter(count, MaxRequests));
        return false;
    }

    private PageResult ShowForm(EventVisit visit, string email, int status, params PublicFormError[] errors)
    {
        var language = visit.Language;
        if (mailServer.Current.Host is null)
        {
            var advice = language.L("We cannot send emails at the moment. Come back later, or contact the organiser.");
            return EventAdvicePage.Create(visit, language.L("Lost your ticket?"), advice, status);
        }

        return ResendPage.Create(visit, email, status, errors);
    }
}
