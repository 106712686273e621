using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Limits;

/// <summary>
/// Reads and discards the rest of a request body after an early error response. Most clients read the response only
/// after sending the whole body. If the connection closed before that, they would never see the error (RFC 9112,
/// section 9.6).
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

        // Time out with CancelPendingRead. Cancelling ReadAsync with a token would end only this wait, and leave
        // Kestrel's underlying read running.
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
