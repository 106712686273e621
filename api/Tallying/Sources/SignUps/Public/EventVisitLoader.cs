namespace Actors.Api.Tallying.Sources;

/// <summary>Loads the event of a public request. Unknown and unpublished events fail with the same problem.</summary>
internal sealed class EventVisitLoader(
    SignUpStore signUps,
    SignUpPageStore signUpPages,
    TicketLookup tickets,
    TimeProvider time
)
{
    public Task<EventVisit> LoadPublishedAsync(HttpContext http, string slug) =>
        LoadAsync(http, slug, mustBePublic: true);

    /// <summary>Also loads an unpublished event. Show nothing of it before the link's secret is verified.</summary>
    public Task<EventVisit> LoadForLinkAsync(HttpContext http, string slug) =>
        LoadAsync(http, slug, mustBePublic: false);

    /// <summary>Verifies a sign-up's link. The sign-up is null if it has expired or was withdrawn.</summary>
    public async Task<(EventVisit Visit, SignUp? SignUp)> LoadSignUpAsync(HttpContext http, string slug, string token)
    {
        var visit = await LoadForLinkAsync(http, slug);
        var id = SignUpLinks.Resolve(visit.Context.Secret, token) ?? throw new ProblemException(Problem.NotFound);
        var form = await signUps.ListFormAsync(slug, id, http.RequestAborted);
        return (visit with { Path = visit.GetSignUpPath(id) }, form.FirstOrDefault());
    }

    private async Task<EventVisit> LoadAsync(HttpContext http, string slug, bool mustBePublic)
    {
        // The table comes first, so that a made-up slug activates no grain.
        var found = TextRules.IsSlug(slug) ? await signUpPages.FindEventAsync(slug, http.RequestAborted) : null;
        if (found is null || (mustBePublic && !found.IsPublic))
        {
            throw new ProblemException(Problem.NotFound);
        }

        var context = await tickets.FindContextAsync(slug) ?? throw new ProblemException(Problem.NotFound);
        var language = http.GetPublicLanguage();
        return new(found, context, language, time.GetUtcNow(), SignUpPageRules.GetPagePath(slug));
    }
}
