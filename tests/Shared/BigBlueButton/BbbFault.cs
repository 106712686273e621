namespace Actors.TestKit;

/// <summary>A fault that <see cref="BbbDouble"/> can simulate.</summary>
public enum BbbFault
{
    /// <summary>Responds normally.</summary>
    None,

    /// <summary>Accepts the request and never responds.</summary>
    NoResponse,

    /// <summary>Returns a reverse proxy's HTML error page.</summary>
    HtmlErrorPage,

    /// <summary>Returns random bytes instead of XML.</summary>
    RandomBytes,

    /// <summary>Returns an empty body.</summary>
    EmptyBody,

    /// <summary>Returns status 500.</summary>
    Status500,

    /// <summary>Aborts the connection.</summary>
    AbortConnection,

    /// <summary>Streams a response that never ends.</summary>
    EndlessResponse,

    /// <summary>Redirects to the same URL over HTTPS.</summary>
    RedirectToHttps,

    /// <summary>Redirects temporarily to a maintenance page.</summary>
    RedirectToMaintenancePage,

    /// <summary>Returns status 414, as a reverse proxy does when the URL is too long.</summary>
    Status414,
}
