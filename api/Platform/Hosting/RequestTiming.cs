using Actors.Api.Operations;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http.Metadata;

namespace Actors.Api.Hosting;

/// <summary>Times HTTP requests, and decides which of them take long by design.</summary>
public static class RequestTiming
{
    /// <summary>
    /// Declares that a route takes long by design, so that it is never reported as slow. Routes that read or produce a
    /// file, or use <see cref="BulkWrite"/> or <see cref="WorkPolling"/>, do not need this.
    /// </summary>
    public static TBuilder AsLongRunning<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new LongRunning());

    /// <summary>Passes slow requests to <see cref="SlowRequests"/>.</summary>
    internal static void UseRequestTiming(this WebApplication app)
    {
        var slow = app.Services.GetRequiredService<SlowRequests>();
        app.Use(
            async (context, next) =>
            {
                // Real time, as for the database's waits. Once the response starts, the client's network sets the pace.
                using var timer = RequestTimer.Start(TimeProvider.System);
                context.Response.OnStarting(StopAsync, timer);
                await next(context);
                if (slow.StopAndCheck(timer) && FindOperation(context) is { } operation)
                {
                    slow.Add(operation, timer);
                }
            }
        );

        static Task StopAsync(object timer)
        {
            ((RequestTimer)timer).Stop();
            return Task.CompletedTask;
        }
    }

    /// <summary>Returns whether the requests to a route can take long while everything is well.</summary>
    internal static bool IsLongRunning(RouteEndpoint endpoint) =>
        endpoint.RoutePattern.RawText is HealthEndpoints.ReadinessPath
        || endpoint.Metadata.Any(metadata =>
            metadata switch
            {
                LongRunning or HubMetadata => true,
                RouteDescriptions.UnboundBody body => body.Type == typeof(Stream),
                RouteDescriptions.FileResponse file => !file.MediaTypes.All(IsPageOrImage),
                IRequestSizeLimitMetadata limit => limit.MaxRequestBodySize is null or > RequestBodies.MaxSyncBytes,
                _ => false,
            }
        );

    private static bool IsPageOrImage(string mediaType) =>
        mediaType is "text/html" || mediaType.StartsWith("image/", StringComparison.Ordinal);

    /// <summary>Returns the method and route template, or null if the duration shows no fault.</summary>
    private static string? FindOperation(HttpContext context)
    {
        // The exception handler middleware clears the request's own endpoint.
        var endpoint = context.Features.Get<IExceptionHandlerFeature>()?.Endpoint ?? context.GetEndpoint();
        var hasWaitedForClient =
            context.Request.ContentLength > RequestBodies.MaxEntityBytes
            || context.Response.StatusCode is StatusCodes.Status408RequestTimeout;
        if (endpoint is not RouteEndpoint route || hasWaitedForClient || IsLongRunning(route))
        {
            return null;
        }

        // The request's own method can be any text.
        var methods = route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods;
        return methods is [var only] ? $"{only} {route.RoutePattern.RawText}" : route.RoutePattern.RawText;
    }

    private sealed record LongRunning;
}
