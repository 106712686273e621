namespace Actors.Api.Hosting;

/// <summary>Provides the public base URL of the API, without a trailing slash.</summary>
public sealed class PublicUrlProvider(PublicOptions options)
{
    /// <summary>Returns Public:Url if it is set, otherwise the origin of the request.</summary>
    /// <remarks>
    /// The scheme is always http or https. Request.Scheme is not used, because a client can set it to any text through
    /// X-Forwarded-Proto.
    /// </remarks>
    public string GetBaseUrl(HttpRequest request) =>
        options.Url?.GetLeftPart(UriPartial.Authority)
        ?? $"{(request.IsHttps ? "https" : "http")}://{request.Host.ToUriComponent()}";
}
