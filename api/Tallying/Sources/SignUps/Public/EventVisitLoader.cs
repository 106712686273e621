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
        var (id, generation) = SignUpLinks.Resolve(visit.Context.Secret, token)
            ?? throw new ProblemException(Problem.NotFound);
        var signUp = (await signUps.ListFormAsync(slug, id, http.RequestAborted)).FirstOrDefault();
        var current = signUp is null ? "" : await signUps.GetLinkGenerationAsync(signUp.Id, http.RequestAborted);
        if (current.Length > 0 && generation != current)
        {
            throw new ProblemException(TallyProblems.LinkReplaced);
        }

        visit = visit with { LinkGeneration = generation };
        return (visit with { Path = visit.GetSignUpPath(id) }, signUp);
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
        return new(found, context, language, time.GetUtcNow(), SignUpPageRules.GetPagePath(slug))
        {
            IsEmbedded = http.Request.Headers["Sec-Fetch-Dest"] == "iframe",
        };
    }
}
