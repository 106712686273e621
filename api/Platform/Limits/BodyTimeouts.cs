using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Limits;

/// <summary>
/// Enforces a total timeout for request bodies. Kestrel enforces only a minimum data rate, which a slow client can
/// satisfy for hours.
/// </summary>
public static class BodyTimeouts
{
    /// <summary>The timeout for a small body or a body of unknown length.</summary>
    public static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(30);
    public static readonly TimeSpan MaxTimeout = TimeSpan.FromMinutes(15);
    private const int MinBytesPerSecond = 16 << 10;

    /// <summary>Returns the timeout for a request body.</summary>
    /// <param name="length">The body's length in bytes, or null if it is unknown.</param>
    public static TimeSpan GetTimeout(long? length)
    {
        if (length is not { } bytes)
        {
            return MinTimeout;
        }

        var seconds = MinTimeout.TotalSeconds + (bytes / (double)MinBytesPerSecond);
        return TimeSpan.FromSeconds(Math.Min(seconds, MaxTimeout.TotalSeconds));
    }

    /// <summary>
    /// Marks a route that streams its request body. A body without a Content-Length then gets the maximum timeout. The
    /// route itself must count the bytes that it keeps in memory against the <see cref="BodyBudget"/>.
    /// </summary>
    public static TBuilder WithStreamedBody<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new StreamedBodyMetadata());

    /// <summary>Marks a route that enforces its own body timeout, so that the middleware skips it.</summary>
    public static TBuilder DisableBodyTimeout<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new OwnTimeoutMetadata());

    /// <summary>
    /// Adds middleware that responds with 408 when a request body times out. It also counts buffered bodies against the
    /// <see cref="BodyBudget"/>. Add it after routing, and before authentication, which reads form bodies.
    /// </summary>
    public static void UseBodyTimeouts(this IApplicationBuilder app) =>
        app.Use(
            async (context, next) =>
            {
                var route = context.GetEndpoint()?.Metadata;
                if (route?.GetMetadata<OwnTimeoutMetadata>() is not null || !HasBody(context))
                {
                    await next(context);
                    return;
                }

                var length = context.Request.ContentLength;
                var isStreamed = route?.GetMetadata<StreamedBodyMetadata>() is not null;
                var timeout = length is null && isStreamed ? MaxTimeout : GetTimeout(length);
                using var deadline = new CancellationTokenSource(
                    timeout,
                    context.RequestServices.GetRequiredService<TimeProvider>()
                );
                await using var body = new TimedBodyStream(
                    context.Request.BodyReader,
                    context,
                    isBuffered: !isStreamed,
                    deadline.Token
                );
                await using var registration = deadline.Token.UnsafeRegister(
                    static timed => ((TimedBodyStream)timed!).CancelRead(),
                    body
                );
                context.Request.Body = body;
                await next(context);
            }
        );

    /// <summary>Returns true if the request has a body. The stream of an HTTP/2 WebSocket does not count.</summary>
    public static bool HasBody(HttpContext context) =>
        context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true }
        && context.Features.Get<IHttpExtendedConnectFeature>() is not { IsExtendedConnect: true };

    private sealed record StreamedBodyMetadata;

    private sealed record OwnTimeoutMetadata;
}
