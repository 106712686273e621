namespace Actors.Api.Printing;

/// <summary>Streams stored PDFs, and tells a terminal's grain of its downloads.</summary>
/// <remarks>
/// No API token is required, because the stored name cannot be guessed. A badge, however, is available only to its
/// terminal.
/// </remarks>
internal sealed class FileDownloads(IFileStore store, BadgeDownloads badges, IGrainFactory grains, TimeProvider time)
{
    private const int BufferBytes = 64 << 10;

    /// <summary>How often a long download says that it goes on, so that the terminal is sent no other job.</summary>
    private static readonly TimeSpan s_signalInterval = TimeSpan.FromSeconds(10);

    public async Task<IResult> DownloadAsync(HttpContext http, string filename)
    {
        var terminal = TerminalNames.GetTerminalId(http.User);
        await using var content = BadgeJob.ParseFileName(filename) is { } badge
            ? await badges.OpenAsync(badge, terminal, http.RequestAborted)
            : await store.OpenAsync(DownloadNames.GetStoredName(filename), http.RequestAborted);
        if (content is null)
        {
            return Problem.NotFound.ToResult();
        }

        if (http.IsHeadRequest())
        {
            SetHeaders(http.Response, content.Length);
            return Results.Empty;
        }

        var buffer = new byte[BufferBytes];
        var left = content.Length;
        DateTimeOffset? signalledAt = null;
        while (await content.ReadAsync(buffer, http.RequestAborted) is > 0 and var count)
        {
            var isFirst = left == content.Length;
            left -= count;
            if (terminal is not null && (isFirst || left == 0 || time.GetUtcNow() - signalledAt >= s_signalInterval))
            {
                signalledAt = time.GetUtcNow();
                if (!await MayContinueAsync(terminal, filename, isLastChunk: left == 0))
                {
                    return Refuse(http, isFirst);
                }
            }

            if (isFirst)
            {
                SetHeaders(http.Response, content.Length);
            }

            await http.Response.Body.WriteAsync(buffer.AsMemory(0, count), http.RequestAborted);
        }

        return Results.Empty;
    }

    private static void SetHeaders(HttpResponse response, long length)
    {
        response.ContentType = "application/pdf";
        response.ContentLength = length;
        response.Headers.ContentDisposition = "inline; filename=\"document.pdf\"";
        response.Headers.XContentTypeOptions = "nosniff";
    }

    /// <summary>Ends the download of a cancelled print, which would otherwise come out without a charge.</summary>
    private static IResult Refuse(HttpContext http, bool isFirstChunk)
    {
        if (isFirstChunk)
        {
            return Problem.NotFound.ToResult();
        }

        http.Abort();
        return Results.Empty;
    }

    /// <remarks>
    /// The download is recorded before its last chunk is sent, because a terminal prints every file that it receives
    /// completely. In the other order, a failure to record would resend the job and print it twice.
    /// </remarks>
    private Task<bool> MayContinueAsync(string terminal, string filename, bool isLastChunk)
    {
        var grain = grains.GetTerminalGrain(terminal);
        return Retry.ExecuteAsync(
            _ => isLastChunk ? grain.TryMarkFileDownloadedAsync(filename) : grain.TryContinueDownloadAsync(filename),
            PrintService.RetryTimeout,
            time,
            CancellationToken.None
        );
    }
}
