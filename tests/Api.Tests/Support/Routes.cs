using Microsoft.AspNetCore.Routing;

namespace Actors.Api.Tests.Support;

/// <summary>Every route of the program, as the framework knows them.</summary>
internal static class Routes
{
    /// <summary>Method and pattern of each; hubs, which take any method, are left out.</summary>
    public static IReadOnlyList<Route> Of(ApiFactory api)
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

/// <summary>A route.</summary>
/// <param name="Method">GET, POST, …</param>
/// <param name="Pattern">Its path, with parameters in braces.</param>
internal sealed record Route(string Method, string Pattern)
{
    /// <summary>Its parameters, without their constraints.</summary>
    public IEnumerable<string> Parameters => Pattern.Split('{').Skip(1).Select(part => part.Split('}', ':')[0]);

    /// <summary>The path with a value for each parameter.</summary>
    public string Fill(Func<string, string> value) =>
        Parameters.Aggregate(Pattern, (path, name) =>
            path.Replace($"{{{name}}}", value(name), StringComparison.Ordinal)
                .Replace($"{{{name}:int}}", value(name), StringComparison.Ordinal)
        );

    public override string ToString() => $"{Method} {Pattern}";
}
