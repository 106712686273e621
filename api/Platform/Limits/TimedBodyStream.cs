using System.Buffers;
using System.IO.Pipelines;

namespace Actors.Api.Limits;

/// <summary>
/// A request body stream with a deadline. The deadline is enforced with <see cref="PipeReader.CancelPendingRead"/>,
/// because a cancellation token would leave Kestrel's underlying read running.
/// </summary>
internal sealed class TimedBodyStream(PipeReader reader, HttpContext http, bool isBuffered, CancellationToken deadline)
    : AsyncReadStream
{
    private long _receivedBytes;
    private volatile bool _hasEnded;

    /// <summary>
    /// Cancels a pending read. Does nothing once the body has ended, because the pipe reader may already be serving the
    /// connection's next request.
    /// </summary>
    public void CancelRead()
    {
        if (!_hasEnded)
        {
            reader.CancelPendingRead();
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        ReadResult result;
        try
        {
            result = await reader.ReadAsync(cancellationToken);
        }
        catch (IOException exception) when (exception is not BadHttpRequestException)
        {
            throw new BadHttpRequestException(RequestBodies.ConnectionResetMessage, exception);
        }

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
        _hasEnded = result.IsCompleted && count == result.Buffer.Length;
        if (isBuffered)
        {
            _receivedBytes += count;
            http.HoldBodyBytes(http.Request.ContentLength ?? _receivedBytes);
        }

        return count;
    }
}
