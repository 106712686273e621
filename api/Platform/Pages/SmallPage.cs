using System.Net;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Pages;

/// <summary>Renders a minimal HTML page with a title and a short text, such as an error page.</summary>
public static class SmallPage
{
    /// <summary>
    /// The rules of the style sheet. They follow web/src/ui/page.css, but are inline so that an error page needs no
    /// other request to be readable.
    /// </summary>
    private const string Rules = """
        *{box-sizing:border-box}
        body{display:flex;flex-direction:column;min-height:100dvh;margin:0;font:1rem/1.5 system-ui,sans-serif;
        color:var(--ink);background:var(--paper);overflow-wrap:anywhere}
        header,footer{display:flex;flex-wrap:wrap;align-items:center;padding:0 max(1rem,50% - 30rem)}
        header a{display:flex;align-items:center;gap:.625rem;min-height:4.25rem;color:inherit;font-size:1.125rem;
        font-weight:600;line-height:1.2;text-decoration:none}
        header img{max-width:min(10rem,22vw);border-radius:.25rem;object-fit:contain}
        main{width:min(34rem,100%);margin:0 auto;padding:clamp(.25rem,4vw - .75rem,2rem) 1rem 2.5rem}
        h1{margin:0 0 1.25rem;padding:3rem 3.5rem 1.25rem 1.25rem;border-radius:1.25rem;color:#fff;
        background:var(--cover);font-size:1.625rem;line-height:1.15;letter-spacing:-.025em}
        ul{padding:0;list-style:none}
        li{margin:.5rem 0;padding:.75rem 1rem;border:1px solid var(--line);border-radius:.75rem;white-space:pre-line}
        li.self{border-color:var(--ink);background:var(--accent-soft)}
        a{color:var(--accent);text-underline-offset:.2em}
        small{color:var(--ink-soft);font-size:.875rem}
        button,a.go{display:block;width:100%;margin-top:1rem;padding:.75rem 1rem;border:0;border-radius:.75rem;
        color:var(--on-accent);background:var(--accent);font:inherit;font-weight:600;text-align:center;
        text-decoration:none;cursor:pointer}
        form+form button{color:var(--ink);background:none;box-shadow:inset 0 0 0 1px var(--ink-soft)}
        :focus-visible{outline:3px solid var(--ink);outline-offset:2px}
        footer{gap:.75rem clamp(1rem,3vw,1.5rem);margin-top:auto;padding-block:1.25rem;
        border-top:2px solid var(--accent);background:var(--ground);font-size:.875rem}
        footer a{color:inherit}
        """;

    /// <summary>Returns whether the request comes from a browser that is opening a page.</summary>
    /// <remarks>
    /// The check looks for XHTML in the Accept header, which only browsers list. Looking for HTML would not work,
    /// because Java's HTTP client lists it by default.
    /// </remarks>
    public static bool IsBrowserNavigation(HttpContext http) =>
        HttpMethods.IsGet(http.Request.Method) && AcceptsPage(http);

    internal static bool AcceptsPage(HttpContext http)
    {
        var accept = http.Request.Headers.Accept.ToString();
        return accept == "text/html" || accept.Contains("application/xhtml+xml", StringComparison.Ordinal);
    }

    /// <summary>Creates the error page that browsers get instead of problem details.</summary>
    public static IResult CreateError(HttpContext http, int status, LocalizableText detail)
    {
        var language = http.GetLanguage(area: "home");
        var (title, advice) = status switch
        {
            404 or 405 or 410 => (
                language.L("Page not found"),
                language.L("Check that the address is complete, or ask for a new link.")
            ),
            401 or 403 => (
                language.L("Access denied"),
                language.L("If you had access before, it may have ended.")
                    + " "
                    + language.L("Ask the person who gave you this address for access.")
            ),
            429 or >= 500 => (language.L("Temporarily unavailable"), language.L("Try again in a few minutes.")),
            _ => (language.L("This address is not valid"), language.L("Check that you copied the whole address.")),
        };
        var home = language.L("Go to the home page");
        var content =
            $"<p>{WebUtility.HtmlEncode(advice)}</p><a class=\"go\" href=\"/\">{WebUtility.HtmlEncode(home)}</a>"
            + $"<p><small>{WebUtility.HtmlEncode(language.Translate(detail))}</small></p>";
        return Create(http, language, title, content, status: status);
    }

    /// <summary>Creates a page.</summary>
    /// <param name="title">The title, as plain text.</param>
    /// <param name="content">The content below the title, as HTML. The caller must encode all texts in it.</param>
    /// <param name="refreshSeconds">The delay until the page reloads automatically, or null for no reload.</param>
    public static IResult Create(
        HttpContext http,
        Language language,
        string title,
        string content,
        int? refreshSeconds = null,
        int status = StatusCodes.Status200OK
    )
    {
        var organisation = http.RequestServices.GetRequiredService<OrganisationProvider>().Current;
        var palette = organisation.Palette;
        var name = WebUtility.HtmlEncode(organisation.Name);
        var heading = WebUtility.HtmlEncode(title);
        var styleSheet = CreateStyleSheet(palette);
        http.Response.Headers.Append(HeaderNames.Vary, RequestLanguage.VaryHeaders);
        http.Response.Headers.ContentSecurityPolicy = SecurityHeaders.GetPolicyWithInlineStyle(styleSheet);
        var refresh = refreshSeconds is null
            ? ""
            : string.Create(
                CultureInfo.InvariantCulture,
                $"<meta http-equiv=\"refresh\" content=\"{refreshSeconds}\">"
            );
        return Results.Content(
            $"""
            <!doctype html>
            <html lang="{language.Code}">
            <head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">{refresh}
            <meta name="theme-color" content="{palette.Deep}"><link rel="icon" href="/brand/icon-192.png">
            <title>{heading} · {name}</title><style>{styleSheet}</style></head>
            <body><header><a href="/"><img src="/brand/logo.png" alt="" height="38">{name}</a></header>
            <main><h1>{heading}</h1>{content}</main>
            <footer>{FormatLegalLinks(organisation, language)}</footer></body>
            </html>
            """,
            "text/html; charset=utf-8",
            statusCode: status
        );
    }

    private static string FormatLegalLinks(OrganisationProfile organisation, Language language) =>
        FormatLink(organisation.LegalNoticeUrl?.AbsoluteUri, language.L("Legal notice"))
        + FormatLink("/privacy", language.L("Privacy"))
        + FormatLink(organisation.AccessibilityUrl?.AbsoluteUri, language.L("Accessibility"))
        + FormatLink(organisation.ContactLink, language.L("Contact"));

    private static string FormatLink(string? url, string label) =>
        url is null ? "" : $"<a href=\"{WebUtility.HtmlEncode(url)}\">{WebUtility.HtmlEncode(label)}</a>";

    private static string CreateStyleSheet(Palette palette)
    {
        var rings = palette.Rings;
        var cover =
            $"radial-gradient(circle at 100% 0,{rings[0]} 19px,{rings[1]} 20px 34px,{rings[2]} 35px 50px,"
            + $"{rings[3]} 51px 65px,{rings[4]} 66px 80px,#0000 81px) {palette.Deep}";
        var sheet = $$"""
            :root{color-scheme:light dark;--cover:{{cover}};{{FormatColours(palette.Light)}} }
            @media(prefers-color-scheme:dark){ :root{ {{FormatColours(palette.Dark)}} } }
            {{Rules}}
            """;

        // Browsers normalise line endings before they compare the style sheet with its hash.
        return sheet.ReplaceLineEndings("\n");
    }

    private static string FormatColours(ColourScheme colours) =>
        $"--accent:{colours.Accent};--accent-soft:{colours.AccentSoft};--on-accent:{colours.OnAccent};"
        + $"--ink:{colours.Ink};--ink-soft:{colours.InkSoft};--line:{colours.Line};"
        + $"--ground:{colours.Ground};--paper:{colours.Paper}";
}
