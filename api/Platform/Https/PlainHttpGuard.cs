using System.Net;
using System.Reflection;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Routing.Template;

namespace Actors.Api.Https;

/// <summary>
/// Keeps other devices off plain HTTP if this process serves HTTPS. They get only the certificate and the health
/// checks there.
/// </summary>
/// <remarks>
/// A page is redirected. A program is refused, because it would follow a redirect unnoticed, and go on sending its key
/// in clear. The guard runs before routing, so that it also covers static pages and WebSockets.
/// </remarks>
internal sealed class PlainHttpGuard(
    RequestDelegate next,
    IServer server,
    HttpsOptions https,
    OrganisationProvider organisations,
    EndpointDataSource endpoints
)
{
    private static readonly PathString[] s_servedPaths =
    [
        TrustEndpoints.PagePath,
        TrustEndpoints.CertificatePath,
        HealthEndpoints.LivenessPath,
        HealthEndpoints.ReadinessPath,
    ];

    private readonly Lazy<TemplateMatcher[]> _apiRoutes = new(() => ListApiRoutes(endpoints));

    public Task InvokeAsync(HttpContext http)
    {
        var request = http.Request;
        if (request.IsHttps || IsThisComputer(http.Connection.RemoteIpAddress) || FindHttpsPort() is not { } port)
        {
            return next(http);
        }

        var isRead = HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);
        if (isRead && s_servedPaths.Contains(request.Path))
        {
            return next(http);
        }

        var baseUrl = GetSecureBaseUrl(request, port);
        http.Response.Headers.CacheControl = "no-store";

        // A known proxy's header is gone by now. Behind an unknown one, a redirect would return here for ever.
        if (request.Headers["X-Forwarded-Proto"] == "https")
        {
            return http.WriteProblemAsync(
                Problem.Forbidden,
                Translatable("This request came through a proxy that is not listed in the setting Proxy:Known.")
            );
        }

        if (!isRead || !IsPage(request))
        {
            return http.WriteProblemAsync(
                Problem.Forbidden,
                Translatable("Plain HTTP is not encrypted, so this request was refused. Use {address}.", baseUrl)
            );
        }

        http.Response.Redirect(baseUrl + request.GetEncodedPathAndQuery(), permanent: false, preserveMethod: true);
        return Task.CompletedTask;
    }

    /// <summary>A connection through a Unix socket has no address.</summary>
    private static bool IsThisComputer(IPAddress? peer) => peer is null || IPAddress.IsLoopback(peer);

    private static TemplateMatcher[] ListApiRoutes(EndpointDataSource endpoints) =>
        [
            .. endpoints
                .Endpoints.OfType<RouteEndpoint>()
                .Where(endpoint =>
                    endpoint.Metadata.GetMetadata<MethodInfo>() is not null
                    && endpoint.Metadata.GetMetadata<IExcludeFromDescriptionMetadata>() is null
                    && endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods is { } methods
                    && methods.Contains(HttpMethods.Get, StringComparer.Ordinal)
                )
                .Select(endpoint => new TemplateMatcher(new RouteTemplate(endpoint.RoutePattern), [])),
        ];

    private bool IsPage(HttpRequest request)
    {
        if (request.Headers.Authorization.Count > 0 || request.Headers.Upgrade == "websocket")
        {
            return false;
        }

        // Emails link to documents and pictures at the API's routes, which a browser must still open.
        var accept = request.Headers.Accept.ToString();
        if (
            accept.Contains("text/html", StringComparison.Ordinal)
            || accept.Contains("image/", StringComparison.Ordinal)
        )
        {
            return true;
        }

        return !request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase)
            && !Array.Exists(_apiRoutes.Value, route => route.TryMatch(request.Path, []));
    }

    /// <summary>Returns the port on which other devices get HTTPS, or null if this process does not serve it.</summary>
    private int? FindHttpsPort()
    {
        var binding = (server.Features.Get<IServerAddressesFeature>()?.Addresses ?? [])
            .Where(address => address.StartsWith("https:", StringComparison.OrdinalIgnoreCase))
            .Select(BindingAddress.Parse)
            .FirstOrDefault(address =>
                address is { IsUnixPipe: false, Host: not ("localhost" or "127.0.0.1" or "[::1]") }
            );
        return binding?.Port ?? (https.Enabled ? https.Port : null);
    }

    private string GetSecureBaseUrl(HttpRequest request, int port)
    {
        if (organisations.ConfiguredPublicUrl is { } url && url.StartsWith("https:", StringComparison.Ordinal))
        {
            return url;
        }

        // An HTTP/1.0 request may have no host.
        var name = request.Host.HasValue ? request.Host.Host : $"{request.HttpContext.Connection.LocalIpAddress}";
        var host = port == 443 ? new HostString(name) : new HostString(name, port);
        return $"https://{host.ToUriComponent()}";
    }
}
