using System.Net;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Pages;

/// <summary>Renders a minimal HTML page with a title and a short text, such as an error page.</summary>
internal static class SmallPage
{
    /// <summary>The inline style sheet. Its colours match web/src/ui/base.css.</summary>
    private const string StyleSheet = """
        :root{color-scheme:light dark;--ink:#12262b;--paper:#fff;--ground:#eef2f2;--brand:#0b4f57}
        @media(prefers-color-scheme:dark){:root{--ink:#e6eeee;--paper:#19282c;--ground:#0e191c;--brand:#7fd0d4}}
        body{margin:0;border-top:.75rem solid #0b3f46;font:1.1rem/1.5 system-ui,sans-serif;background:var(--ground);color:var(--ink)}
        main{max-width:32rem;margin:0 auto;padding:1rem 1.25rem 2rem;overflow-wrap:anywhere}h1{font-size:1.5rem;line-height:1.25}
        ul{list-style:none;padding:0}li{padding:.75rem 1rem;margin:.5rem 0;border-radius:.75rem;background:var(--paper);white-space:pre-line}
        button,a.go{display:block;width:100%;box-sizing:border-box;margin-top:1rem;padding:.8rem 1.4rem;border:0;border-radius:2rem;
        font:inherit;font-weight:650;text-align:center;text-decoration:none;background:var(--brand);color:var(--ground);cursor:pointer}
        a{color:var(--brand)}.self,:focus-visible{outline:3px solid #e08a00;outline-offset:2px}
        """;

    /// <summary>Returns whether the request comes from a browser that is opening a page.</summary>
    /// <remarks>
    /// The check looks for XHTML in the Accept header, which only browsers list. Looking for HTML would not work,
    /// because Java's HTTP client lists it by default.
    /// </remarks>
    public static bool IsBrowserNavigation(HttpContext http)
    {
        if (!HttpMethods.IsGet(http.Request.Method))
        {
            return false;
        }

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
        var heading = WebUtility.HtmlEncode(title);
        http.Response.Headers.Append(HeaderNames.Vary, RequestLanguage.VaryHeaders);
        http.Response.Headers.ContentSecurityPolicy = SecurityHeaders.GetPolicyWithInlineStyle(StyleSheet);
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
            <title>{heading}</title><style>{StyleSheet}</style></head>
            <body><main><h1>{heading}</h1>{content}</main></body>
            </html>
            """,
            "text/html; charset=utf-8",
            statusCode: status
        );
    }
}
