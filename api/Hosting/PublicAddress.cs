namespace Actors.Api.Hosting;

/// <summary>Provides the public base URL of the API, without a trailing slash.</summary>
internal sealed class PublicAddress(PublicOptions options)
{
    /// <summary>Returns Public:Url if it is set, otherwise the origin of the request.</summary>
    /// <remarks>The request's scheme is not copied, because a proxy may forward any value that a client sent.</remarks>
    public string GetBaseUrl(HttpRequest request) =>
        options.Url?.GetLeftPart(UriPartial.Authority)
        ?? $"{(request.IsHttps ? "https" : "http")}://{request.Host.ToUriComponent()}";
}
