using Microsoft.AspNetCore.Routing;

namespace Actors.ApiKit;

/// <summary>Lists the routes that the API has registered.</summary>
internal static class Routes
{
    /// <summary>Returns the method and pattern of every route, except hubs, which accept any method.</summary>
    public static IReadOnlyList<Route> GetAll(ApiFactory api)
    {
        using var started = api.CreateClient();
        return
        [
            .. api
                .Services.GetRequiredService<EndpointDataSource>()
                .Endpoints.OfType<RouteEndpoint>()
                .SelectMany(endpoint =>
                    (endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? []).Select(method => new Route(
                        method,
                        endpoint.RoutePattern.RawText!
                    ))
                )
                .Distinct()
                .OrderBy(route => route.Pattern, StringComparer.Ordinal)
                .ThenBy(route => route.Method, StringComparer.Ordinal),
        ];
    }
}
