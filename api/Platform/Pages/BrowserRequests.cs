namespace Actors.Api.Pages;

/// <summary>Distinguishes browsers, which get pages, from API clients.</summary>
public static class BrowserRequests
{
    /// <summary>Returns whether the request comes from a browser that is opening a page.</summary>
    /// <remarks>
    /// The check looks for XHTML in the Accept header, which only browsers list. Looking for HTML would not work,
    /// because Java's HTTP client lists it by default.
    /// </remarks>
    public static bool IsBrowserNavigation(this HttpContext http) =>
        HttpMethods.IsGet(http.Request.Method) && http.AcceptsPage();

    internal static bool AcceptsPage(this HttpContext http)
    {
        var accept = http.Request.Headers.Accept.ToString();
        return accept == "text/html" || accept.Contains("application/xhtml+xml", StringComparison.Ordinal);
    }
}
