namespace Actors.Api.Hosting;

/// <summary>Provides the public base URL of the API, without a trailing slash.</summary>
public sealed class PublicUrlProvider(OrganisationProvider organisations)
{
    /// <summary>The public address from the configuration or the console, or null if neither sets it.</summary>
    public Uri? Url => organisations.Current.PublicUrl is { } url ? new Uri(url) : null;

    /// <summary>Returns the public address if it is set, otherwise the origin of the request.</summary>
    public string GetBaseUrl(HttpRequest request) => organisations.Current.PublicUrl ?? GetOrigin(request);

    /// <summary>
    /// Returns the base URL for sessions and OpenID Connect. It ignores an address that was entered in the console, so
    /// that an administrator can always sign in to correct it.
    /// </summary>
    public string GetSignInBaseUrl(HttpRequest request) => organisations.ConfiguredPublicUrl ?? GetOrigin(request);

    // Request.Scheme is not used, because a client can set it to any text through X-Forwarded-Proto.
    private static string GetOrigin(HttpRequest request) =>
        $"{(request.IsHttps ? "https" : "http")}://{request.Host.ToUriComponent()}";
}
