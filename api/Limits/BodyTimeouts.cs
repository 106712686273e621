using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Limits;

/// <summary>
/// Enforces a total timeout for request bodies. Kestrel enforces only a minimum data rate, which a slow client can
/// satisfy for hours.
/// </summary>
internal static class BodyTimeouts
{
    /// <summary>The timeout for a small body or a body of unknown length.</summary>
    public static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(30);
    public static readonly TimeSpan MaxTimeout = TimeSpan.FromMinutes(15);
    private const int BytesPerSecond = 16 << 10;

    /// <summary>Returns the timeout for a body of this length in bytes, which is null if unknown.</summary>
    public static TimeSpan GetTimeout(long? length)
    {
        if (length is not { } bytes)
        {
            return MinTimeout;
        }

        var seconds = MinTimeout.TotalSeconds + (bytes / (double)BytesPerSecond);
        return TimeSpan.FromSeconds(Math.Min(seconds, MaxTimeout.TotalSeconds));
    }

    /// <summary>
    /// Marks a route that streams its body. The body gets the longest timeout if it declares no length, and the route
    /// itself charges what it keeps in memory to the <see cref="BodyBudget"/>.
    /// </summary>
    public static TBuilder WithStreamedBody<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new StreamedBodyMetadata());

    /// <summary>Marks a route that enforces its own body timeout, so that the middleware skips it.</summary>
    public static TBuilder DisableBodyTimeout<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new OwnTimeoutMetadata());

    /// <summary>
    /// Returns 408 for bodies that time out, and charges buffered bodies to the <see cref="BodyBudget"/>.
    /// Must come after routing and before authentication, whose handlers read forms.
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
                await using var body = new TimedBody(
                    context.Request.BodyReader,
                    context,
                    isBuffered: !isStreamed,
                    deadline.Token
                );
                await using var registration = deadline.Token.UnsafeRegister(
                    static timed => ((TimedBody)timed!).CancelRead(),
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

/// <summary>
/// A request body stream with a deadline. A read is cancelled through <see cref="PipeReader.CancelPendingRead"/>,
/// because cancelling by token would leave Kestrel's own read pending.
/// </summary>
internal sealed class TimedBody(PipeReader reader, HttpContext http, bool isBuffered, CancellationToken deadline)
    : ReadStream
{
    private long _received;
    private volatile bool _ended;

    /// <summary>Cancels a pending read, unless the body has ended and the reader now serves the next request.</summary>
    public void CancelRead()
    {
        if (!_ended)
        {
            reader.CancelPendingRead();
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var result = await reader.ReadAsync(cancellationToken);
        if (result.IsCanceled && deadline.IsCancellationRequested)
        {
            reader.AdvanceTo(result.Buffer.Start);
            if (!http.Response.HasStarted)
            {
                // The body is incomplete, so the connection cannot be reused.
                http.Response.Headers.Connection = "close";
            }

            throw new BadHttpRequestException("The request body timed out.", StatusCodes.Status408RequestTimeout);
        }

        var count = (int)Math.Min(result.Buffer.Length, buffer.Length);
        var part = result.Buffer.Slice(0, count);
        part.CopyTo(buffer.Span);
        reader.AdvanceTo(part.End);
        _ended = result.IsCompleted && count == result.Buffer.Length;
        if (isBuffered)
        {
            _received += count;
            http.HoldBodyBytes(http.Request.ContentLength ?? _received);
        }

        return count;
    }
}

/// <summary>
/// Drains the request body after an early error response. Most clients read the response only after sending the whole
/// body, so they would lose it if the connection were closed first (RFC 9112, section 9.6).
/// </summary>
internal static class LingeringClose
{
    private const int SmallBodyBytes = 64 << 10;
    private static readonly TimeSpan s_drainTimeout = TimeSpan.FromSeconds(30);

    public static void UseLingeringClose(this IApplicationBuilder app) =>
        app.Use(
            (context, next) =>
                MayNeedDraining(context) ? InvokeAsync(context, next, context.Request.BodyReader) : next(context)
        );

    private static bool MayNeedDraining(HttpContext context) =>
        HttpProtocol.IsHttp11(context.Request.Protocol)
        && context.Request.ContentLength is null or > SmallBodyBytes
        && context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true };

    /// <param name="body">Kestrel's reader, captured before later middleware wraps it.</param>
    private static async Task InvokeAsync(HttpContext context, RequestDelegate next, PipeReader body)
    {
        await next(context);
        if (
            context.Response.StatusCode < StatusCodes.Status400BadRequest
            || context.RequestAborted.IsCancellationRequested
        )
        {
            return;
        }

        try
        {
            await context.Response.CompleteAsync();
            if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
            {
                size.MaxRequestBodySize = null;
            }

            await DrainAsync(body);
        }
        catch (Exception exception)
            when (exception is IOException or OperationCanceledException or InvalidOperationException)
        {
            // The client disconnected or the body is unreadable. The response has already been sent.
        }
    }

    private static async Task DrainAsync(PipeReader body)
    {
        using var timeout = new CancellationTokenSource(s_drainTimeout);

        // CancelPendingRead is used because cancelling by token would leave Kestrel's own read pending.
        await using var registration = timeout.Token.UnsafeRegister(
            static pending => ((PipeReader)pending!).CancelPendingRead(),
            body
        );
        ReadResult read;
        do
        {
            read = await body.ReadAsync();
            body.AdvanceTo(read.Buffer.End);
        } while (!read.IsCompleted && !read.IsCanceled);
    }
}
