namespace Actors.TestKit;

/// <summary>A fault that <see cref="BbbDouble"/> can simulate.</summary>
public enum BbbFault
{
    /// <summary>Responds normally.</summary>
    None,

    /// <summary>Accepts the request and never responds.</summary>
    Silent,

    /// <summary>Returns a reverse proxy's HTML error page.</summary>
    Html,

    /// <summary>Returns random bytes instead of XML.</summary>
    Garbage,

    /// <summary>Returns an empty body.</summary>
    Empty,

    /// <summary>Returns status 500.</summary>
    Status500,

    /// <summary>Aborts the connection.</summary>
    Abort,

    /// <summary>Streams a response that never ends.</summary>
    Endless,

    /// <summary>Redirects to the same URL over HTTPS.</summary>
    RedirectToHttps,

    /// <summary>Redirects temporarily to a maintenance page.</summary>
    Maintenance,

    /// <summary>Returns status 414, as a reverse proxy does when the URL is too long.</summary>
    Status414,
}
