using System.Reflection;

namespace Microsoft.AspNetCore.Http.Generated;

/// <summary>Creates the request delegate of each route on the route's first request (ADR 88).</summary>
/// <remarks>
/// A generated delegate builds the JSON contracts of its request and response, and ASP.NET Core has no option to defer
/// that. This class is in the namespace of the request delegate generator's code, which therefore calls it instead of
/// <see cref="Routing.RouteHandlerServices"/>. Metadata, including authorization, is still built at startup.
/// </remarks>
public static class RouteHandlerServices
{
    public static RouteHandlerBuilder Map(
        IEndpointRouteBuilder endpoints,
        string pattern,
        Delegate handler,
        IEnumerable<string>? httpMethods,
        Func<MethodInfo, RequestDelegateFactoryOptions?, RequestDelegateMetadataResult> populateMetadata,
        Func<Delegate, RequestDelegateFactoryOptions, RequestDelegateMetadataResult?, RequestDelegateResult> create,
        MethodInfo methodInfo
    )
    {
        return Routing.RouteHandlerServices.Map(
            endpoints,
            pattern,
            handler,
            httpMethods,
            populateMetadata,
            Defer,
            methodInfo
        );

        RequestDelegateResult Defer(
            Delegate target,
            RequestDelegateFactoryOptions options,
            RequestDelegateMetadataResult? metadata
        )
        {
            // PublicationOnly does not cache an exception, which would break the route until the next restart.
            var created = new Lazy<RequestDelegate>(
                () => create(target, options, metadata).RequestDelegate,
                LazyThreadSafetyMode.PublicationOnly
            );
            return new RequestDelegateResult(http => created.Value(http), metadata?.EndpointMetadata ?? []);
        }
    }
}
