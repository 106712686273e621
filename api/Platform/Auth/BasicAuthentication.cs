namespace Actors.Api.Auth;

/// <summary>
/// Endpoint metadata: a browser shows its password dialog (Basic authentication, RFC 7617), and the user enters an API
/// token as the password.
/// </summary>
internal sealed record BasicAuthentication
{
    private const string Scheme = "Basic ";

    /// <summary>
    /// Returns whether a page on another site sent the request, which may be a CSRF attack. Following a link from
    /// another site does not count.
    /// </summary>
    /// <remarks>The check uses the Sec-Fetch headers, or the Origin header for older browsers.</remarks>
    public static bool IsCrossSite(HttpRequest request)
    {
        var site = request.Headers["Sec-Fetch-Site"].ToString();
        if (site.Length > 0)
        {
            return site is not ("same-origin" or "none")
                && !(HttpMethods.IsGet(request.Method) && request.Headers["Sec-Fetch-Mode"] == "navigate");
        }

        return request.Headers.Origin.ToString() is { Length: > 0 } origin
            && !(
                Uri.TryCreate(origin, UriKind.Absolute, out var from)
                && from.Authority.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase)
            );
    }

    public static string? ReadPassword(string header)
    {
        if (!header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        var bytes = new byte[header.Length];
        if (!Convert.TryFromBase64String(header[Scheme.Length..].Trim(), bytes, out var count))
        {
            return null;
        }

        var userAndPassword = Encoding.UTF8.GetString(bytes, 0, count).Split(':', 2);
        return userAndPassword is [_, var password] ? password : null;
    }
}
