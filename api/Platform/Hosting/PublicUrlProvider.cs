namespace Actors.Api.Hosting;

/// <summary>Provides the public base URL of the API, without a trailing slash.</summary>
public sealed class PublicUrlProvider(OrganisationProvider organisations)
{
    /// <summary>The public address from the configuration or the console, or null if neither sets it.</summary>
    public Uri? Url => organisations.Current.PublicUrl is { } url ? new Uri(url) : null;

    /// <summary>Returns the public address if it is set, otherwise the origin of the request.</summary>
    public string GetBaseUrl(HttpRequest request) => organisations.Current.PublicUrl ?? GetOrigin(request);

    /// <summary>
    /// Returns the base URL for sessions and OpenID Connect. An address that was entered in the console counts only if
    /// the browser is using it, so that an administrator can always sign in to correct it.
    /// </summary>
    public string GetSignInBaseUrl(HttpRequest request) =>
        organisations.ConfiguredPublicUrl ?? (IsAtPublicHttpsUrl(request) ? GetBaseUrl(request) : GetOrigin(request));

    /// <summary>Returns whether Public:Url is the https URL of the request's host.</summary>
    public bool IsConfiguredForHttps(HttpRequest request) =>
        organisations.ConfiguredPublicUrl == $"https://{request.Host}";

    // Request.Scheme is not used, because a client can set it to any text through X-Forwarded-Proto.
    private static string GetOrigin(HttpRequest request) =>
        $"{(request.IsHttps ? "https" : "http")}://{request.Host.ToUriComponent()}";

    // A forged header can only make the sender's own cookie stricter.
    private bool IsAtPublicHttpsUrl(HttpRequest request)
    {
        var url = $"https://{request.Host.ToUriComponent()}";
        var headers = request.Headers;
        return organisations.Current.PublicUrl == url
            && (
                headers["X-Forwarded-Proto"] == "https"
                || headers.Origin == url
                || headers.Referer.ToString().StartsWith($"{url}/", StringComparison.Ordinal)
            );
    }
}
