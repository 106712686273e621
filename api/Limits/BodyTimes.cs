using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Limits;

/// <summary>
/// How long a request's body may take in all: the server's own rule is a rate, which a body that trickles can meet for
/// hours.
/// </summary>
internal static class BodyTimes
{
    /// <summary>For a small body, or one that does not say how large it is.</summary>
    public static readonly TimeSpan Least = TimeSpan.FromSeconds(30);
    public static readonly TimeSpan Most = TimeSpan.FromMinutes(15);
    private const int BytesPerSecond = 16 << 10;

    public static TimeSpan Of(long? length) =>
        length is { } bytes
            ? TimeSpan.FromSeconds(Math.Min(Least.TotalSeconds + (bytes / (double)BytesPerSecond), Most.TotalSeconds))
            : Least;

    /// <summary>
    /// Marks a route that streams its body. The body gets the longest timeout if it declares no length, and the route
    /// itself charges what it keeps in memory to the <see cref="BodyBudget"/>.
    /// </summary>
    public static TBuilder ExpectLongBodies<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new LongBodies());

    public static TBuilder TimesBodiesItself<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new OwnTimes());

    /// <summary>
    /// Answers 408 to bodies that do not end in time, and charges buffered bodies to the <see cref="BodyBudget"/>.
    /// Must come after routing and before authentication, whose handlers read forms.
    /// </summary>
    public static void UseBodyTimes(this IApplicationBuilder app) =>
        app.Use(
            async (context, next) =>
            {
                var route = context.GetEndpoint()?.Metadata;
                if (route?.GetMetadata<OwnTimes>() is not null || !HasBody(context))
                {
                    await next(context);
                    return;
                }

                var length = context.Request.ContentLength;
                var isStreamed = route?.GetMetadata<LongBodies>() is not null;
                var allowed = length is null && isStreamed ? Most : Of(length);
                using var deadline = new CancellationTokenSource(
                    allowed,
                    context.RequestServices.GetRequiredService<TimeProvider>()
                );
                await using var body = new TimedBody(
                    context.Request.BodyReader,
                    context,
                    isBuffered: !isStreamed,
                    deadline.Token
                );
                await using var cut = deadline.Token.UnsafeRegister(static timed => ((TimedBody)timed!).Cut(), body);
                context.Request.Body = body;
                await next(context);
            }
        );

    /// <summary>The stream of a websocket is no body: it lasts as long as the connection.</summary>
    public static bool HasBody(HttpContext context) =>
        context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true }
        && context.Features.Get<IHttpExtendedConnectFeature>() is not { IsExtendedConnect: true };

    private sealed record LongBodies;

    private sealed record OwnTimes;
}

/// <summary>
/// A request's body until a deadline. A read is ended by way of the reader: a cancelled token would leave the server's
/// own read under way.
/// </summary>
internal sealed class TimedBody(PipeReader reader, HttpContext http, bool isBuffered, CancellationToken deadline)
    : ReadStream
{
    private long _received;
    private volatile bool _ended;

    /// <summary>Ends a read that is under way; a reader that has come to its end belongs to the connection's next request.</summary>
    public void Cut()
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
                // nothing more can be read from this connection
                http.Response.Headers.Connection = "close";
            }

            throw new BadHttpRequestException("The body did not end in time.", StatusCodes.Status408RequestTimeout);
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
/// Most clients read no answer before they have sent their whole body. A refusal that comes earlier is lost to them when the
/// connection is closed behind it (RFC 9112, section 9.6), so what they still send is taken for a while, and thrown away.
/// </summary>
internal static class LingeringClose
{
    private const int ShortBytes = 64 << 10;
    private static readonly TimeSpan Time = TimeSpan.FromSeconds(30);

    public static void UseLingeringClose(this IApplicationBuilder app) =>
        app.Use(
            (context, next) => IsLong(context) ? AnswerAsync(context, next, context.Request.BodyReader) : next(context)
        );

    private static bool IsLong(HttpContext context) =>
        HttpProtocol.IsHttp11(context.Request.Protocol)
        && context.Request.ContentLength is null or > ShortBytes
        && context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true };

    /// <param name="body">The server's own reader, which others may wrap.</param>
    private static async Task AnswerAsync(HttpContext context, RequestDelegate next, PipeReader body)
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

            await DropAsync(body);
        }
        catch (Exception failure)
            when (failure is IOException or OperationCanceledException or InvalidOperationException)
        {
            // the client is gone, or nothing more can be read from it: it was answered
        }
    }

    private static async Task DropAsync(PipeReader body)
    {
        using var end = new CancellationTokenSource(Time);
        // a cancelled token would leave the server's own read under way
        await using var cut = end.Token.UnsafeRegister(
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
