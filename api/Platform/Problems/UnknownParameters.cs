using Microsoft.AspNetCore.Http.Metadata;

namespace Actors.Api.Problems;

/// <summary>
/// Refuses a write to our own API that has an unknown query parameter. Ignoring a misspelt <c>preview</c>, or a filter
/// that the route lacks, would change more than the caller intended.
/// </summary>
internal static class UnknownParameters
{
    private static readonly string[] s_signedUrlParameters = ["orig", "algo", "timestamp", "nonce", "signature"];

    /// <remarks>Must come after routing and authorization.</remarks>
    public static void UseUnknownParameterRejection(this IApplicationBuilder app) =>
        app.Use(
            (http, next) =>
                FindUnknown(http) is { } name
                    ? throw ProblemException.ForField(name, JsonErrors.DescribeUnknown(name))
                    : next(http)
        );

    private static string? FindUnknown(HttpContext http)
    {
        if (
            !http.Request.QueryString.HasValue
            || HttpMethods.IsGet(http.Request.Method)
            || http.GetEndpoint()?.Metadata is not { } metadata
            || !IsOwnApi(metadata)
        )
        {
            return null;
        }

        var known = metadata
            .GetOrderedMetadata<IParameterBindingMetadata>()
            .Select(BindingErrors.FindNameInUrl)
            .Concat(metadata.GetOrderedMetadata<RouteDescriptions.UnboundParameter>().Select(unbound => unbound.Name))
            .Concat(metadata.GetMetadata<AcceptsSignedUrl>() is null ? [] : s_signedUrlParameters)
            .Append("language");
        return http.Request.Query.Keys.Except(known, StringComparer.OrdinalIgnoreCase).FirstOrDefault();
    }

    /// <remarks>Hubs and pages have no summary.</remarks>
    private static bool IsOwnApi(EndpointMetadataCollection metadata) =>
        metadata.GetMetadata<RouteDescriptions.ForeignProtocol>() is null
        && metadata.GetMetadata<IExcludeFromDescriptionMetadata>() is null
        && metadata.GetMetadata<IEndpointSummaryMetadata>() is not null;
}
