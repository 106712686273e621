using System.Buffers.Text;

namespace Actors.Api.Meetings;

/// <summary>
/// Identifies a browser by a short-lived cookie. If a response is lost after a single-use link was used, the same
/// browser can open the link again.
/// </summary>
internal static class VisitorCookie
{
    private const string CookieName = "actors-visitor";

    /// <summary>
    /// The name of the cookie on HTTPS requests. The <c>__Host-</c> prefix prevents other hosts and plain HTTP
    /// responses from setting the cookie (RFC 6265bis, 4.1.3.2).
    /// </summary>
    private const string SecureCookieName = "__Host-" + CookieName;

    /// <summary>Returns a hash of the cookie and the request path. Sets the cookie if it is missing.</summary>
    public static string GetHash(HttpContext http)
    {
        var name = http.Request.IsHttps ? SecureCookieName : CookieName;
        var value = http.Request.Cookies[name];
        if (value is not { Length: > 0 and <= 64 })
        {
            value = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));
            http.Response.Cookies.Append(
                name,
                value,
                new CookieOptions
                {
                    HttpOnly = true,
                    Secure = http.Request.IsHttps,
                    SameSite = SameSiteMode.Lax,
                    MaxAge = TimeSpan.FromMinutes(10),
                    Path = "/",
                }
            );
        }

        return TextHash.ToHex($"{value} {http.Request.Path}", bytes: 8);
    }
}
