namespace Actors.Api.Tallying.Sources;

/// <summary>A public page of an event: its cover, and a panel with one task. It has no script.</summary>
/// <param name="Heading">The heading of the panel.</param>
internal sealed record EventPageLayout(EventVisit Visit, string Heading, SafeHtml Content) : IResult
{
    public int Status { get; init; } = StatusCodes.Status200OK;

    /// <summary>Whether this is the page with the description. All others link to it.</summary>
    public bool IsFrontPage { get; init; }

    private Language Language => Visit.Language;

    /// <summary>Creates a page that says what has happened and what to do next.</summary>
    public static EventPageLayout ForMessage(
        EventVisit visit,
        string heading,
        string advice,
        int status = StatusCodes.Status200OK
    ) => new(visit, heading, $"<p>{advice}</p>") { Status = status };

    public Task ExecuteAsync(HttpContext httpContext) =>
        Results
            .Content(Render().ToString(), BrandedPages.HtmlContentType, statusCode: Status)
            .ExecuteAsync(httpContext);

    private static SafeHtml RenderDetail(string icon, string? text) =>
        SafeHtml.When(
            !string.IsNullOrEmpty(text),
            $"""
            <p><svg class="icon" aria-hidden="true"><use href="/_ticket/icons.svg#{icon}"/></svg><bdi>{text}</bdi></p>
            """
        );

    private SafeHtml Render()
    {
        var organisation = Visit.Organisation;
        var rules = Visit.Context.Rules;
        var dates = TicketTimes.For(rules, type: null, start: null, end: null).Describe(Language);
        var otherLanguages = Languages.All.Where(other =>
            other != Language && other.IsOfferedIn(EventVisit.LanguageArea)
        );
        var legalLinks = MailLayout
            .ListLinks(organisation, Language, defaultPrivacyUrl: Visit.GetUrl("/privacy"))
            .Select(SafeHtml (link) => $"""<a href="{link.Url}">{link.Label}</a>""");
        return $"""
            <!doctype html>
            <html lang="{Language.Code}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="robots" content="{(IsFrontPage && Visit.Event.Settings.IsListed ? "all" : "noindex")}">
            <meta name="theme-color" content="{organisation.Palette.Deep}">
            <meta property="og:title" content="{Visit.Event.Name}">
            <meta property="og:description" content="{EventDateTexts.FormatRangeAndPlace(Language, rules.Event)}">
            <title>{Heading} · {Visit.Event.Name} · {organisation.Name}</title>
            <link rel="icon" href="/brand/icon-192.png">
            <link rel="stylesheet" href="/_ticket/event.css">
            <link rel="stylesheet" href="/brand/theme.css">
            </head>
            <body>
            <header class="top band">
            <a class="organisation" href="/"><img src="/brand/logo.png" alt="" height="38">{organisation.Name}</a>
            <nav aria-label="{Language.L("Language")}">{otherLanguages.Select(RenderLanguageLink)}</nav>
            </header>
            <main>
            <div class="band cover on-dark hero">
            <h1><bdi>{Visit.Event.Name}</bdi></h1>
            {RenderDetail("calendar-days", dates)}
            {RenderDetail("map-pin", rules.Event.Place)}
            </div>
            <div class="band columns">
            {RenderDescription(rules.Event.Description)}
            <section class="panel">
            <h2>{Heading}</h2>
            {Content}
            {RenderBackLink()}
            </section>
            </div>
            </main>
            <footer class="bottom band">{legalLinks}</footer>
            </body>
            </html>
            """;
    }

    private SafeHtml RenderLanguageLink(Language other)
    {
        var url = (Visit with { Language = other }).GetUrl(Visit.Path);
        return $"""<a href="{url}" lang="{other.Code}">{other.Name}</a>""";
    }

    private SafeHtml RenderDescription(string? text) =>
        SafeHtml.When(IsFrontPage && !string.IsNullOrEmpty(text), $"""<p class="description" dir="auto">{text}</p>""");

    private SafeHtml RenderBackLink() =>
        SafeHtml.When(
            !IsFrontPage && Visit.Event.IsPublic,
            $"""<a href="{Visit.GetUrl(Visit.EventPath)}">{Language.L("Go to the event’s page")}</a>"""
        );
}
