using Microsoft.AspNetCore.Http.Metadata;

namespace Actors.Api.Problems;

/// <summary>
/// Refuses an unknown query parameter in the writes and lists of our own API. Ignoring a misspelt <c>preview</c> would
/// change more than the caller intended, and ignoring <c>page</c> would return the first page forever.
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
            .Append("language")
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var isWriteOrList = !HttpMethods.IsGet(http.Request.Method) || known.Contains("limit");
        return isWriteOrList ? http.Request.Query.Keys.FirstOrDefault(name => !known.Contains(name)) : null;
    }

    /// <remarks>Hubs and pages have no summary.</remarks>
    private static bool IsOwnApi(EndpointMetadataCollection metadata) =>
        metadata.GetMetadata<RouteDescriptions.ForeignProtocol>() is null
        && metadata.GetMetadata<IExcludeFromDescriptionMetadata>() is null
        && metadata.GetMetadata<IEndpointSummaryMetadata>() is not null;
}
