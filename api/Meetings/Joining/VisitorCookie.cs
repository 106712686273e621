using System.Buffers.Text;

namespace Actors.Api.Meetings;

/// <summary>
/// Identifies a browser by a short-lived cookie. If a response is lost or BigBlueButton refuses the join after a
/// single-use link was used, the same browser can open the link again.
/// </summary>
internal static class VisitorCookie
{
    private const string CookieName = "actors-visitor";

    /// <summary>
    /// The name of the cookie on HTTPS requests. The <c>__Host-</c> prefix prevents other hosts and plain HTTP
    /// responses from setting the cookie (RFC 6265bis, 4.1.3.2).
    /// </summary>
    private const string SecureCookieName = "__Host-" + CookieName;

    /// <summary>Returns a hash of the cookie and a link's key. Sets or renews the cookie.</summary>
    public static string GetHash(HttpContext http, string key)
    {
        var value = Find(http) ?? Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));
        http.Response.Cookies.Append(GetName(http), value, CreateOptions(http, path: "/"));
        return Hash(value, key);
    }

    /// <summary>Returns a hash of the cookie and a link's key, or null if the browser has no cookie.</summary>
    public static string? FindHash(HttpContext http, string key) => Find(http) is { } value ? Hash(value, key) : null;

    /// <summary>Returns the options of a cookie that lasts as long as a single-use link can be reused.</summary>
    public static CookieOptions CreateOptions(HttpContext http, string path) =>
        new()
        {
            HttpOnly = true,
            Secure = http.Request.IsHttps,
            SameSite = SameSiteMode.Lax,
            MaxAge = TimeSpan.FromMinutes(10),
            Path = path,
        };

    private static string GetName(HttpContext http) => http.Request.IsHttps ? SecureCookieName : CookieName;

    private static string? Find(HttpContext http) =>
        http.Request.Cookies[GetName(http)] is { Length: > 0 and <= 64 } value ? value : null;

    private static string Hash(string value, string key) => TextHash.ToHex($"{value} {key}", bytes: 8);
}
