using System.Buffers;

namespace Actors.Api.Meetings;

/// <summary>Tells a request to join from one that only inspects a link.</summary>
/// <remarks>A request that is in doubt gets a page with a button, so a misjudged person loses only one click.</remarks>
internal static class JoinIntent
{
    private static readonly string[] s_prefetchHeaders = ["Sec-Purpose", "Purpose", "X-Purpose", "X-Moz"];

    /// <summary>Parts of the user agents of link previews, crawlers, office programs and mail filters.</summary>
    private static readonly SearchValues<string> s_robots = SearchValues.Create(
        (
            "bot,crawl,spider,preview,scan,compatible;,+http,facebookexternalhit,whatsapp,slack,viber,skype,teams,"
            + "synapse,mastodon,cardyb,google,office,outlook,safelinks,proofpoint,mimecast,barracuda"
        ).Split(','),
        StringComparison.OrdinalIgnoreCase
    );

    /// <summary>Returns whether the request must not join or start a conference.</summary>
    /// <param name="isEmailed">
    /// Whether Actors emails this kind of link. Mail scanners can use a real browser, so a browser then always needs a
    /// button of ours. Shared links must redirect a browser at once, because Passerelle's do.
    /// </param>
    public static bool IsInDoubt(HttpContext http, bool isEmailed)
    {
        if (HttpMethods.IsPost(http.Request.Method))
        {
            return false;
        }

        var headers = http.Request.Headers;
        var isSubresource = headers["Sec-Fetch-Mode"] == "no-cors";
        if (http.IsHeadRequest() || isSubresource || s_prefetchHeaders.Any(headers.ContainsKey))
        {
            return true;
        }

        if (headers["Sec-Fetch-Site"] == "same-origin")
        {
            return false;
        }

        // Every browser names Gecko and sends its languages. Programs that borrow its name rarely do both.
        var agent = headers.UserAgent.ToString();
        var claimsToBeBrowser = agent.Contains("Gecko", StringComparison.Ordinal);
        return agent.AsSpan().ContainsAny(s_robots)
            || (claimsToBeBrowser && (isEmailed || headers.AcceptLanguage.Count == 0));
    }
}
