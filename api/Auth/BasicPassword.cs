namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: a browser is prompted for a token as a Basic password (RFC 7617).</summary>
internal sealed record BasicPassword
{
    private const string Scheme = "Basic ";

    /// <summary>
    /// Returns whether another site caused the request. Such a request may be a CSRF attack, because browsers add
    /// cached credentials automatically. Returns false if the user followed a link.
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
