using System.IO.Compression;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Tallying.Doors;

/// <summary>The endpoint from which a phone downloads its copy of a campaign.</summary>
internal static class SnapshotEndpoint
{
    private const string Gzip = "gzip";
    private const int ChunkBytes = 64 << 10;

    /// <summary>A running download keeps its snapshot in memory, even after the cache has replaced it.</summary>
    private static readonly TimeSpan s_downloadTimeout = TimeSpan.FromMinutes(15);

    public static void MapSnapshot(this IEndpointRouteBuilder pages) =>
        pages.MapGet("/pointage/snapshot", DownloadAsync).AsLongRunning().ExcludeFromDescription();

    private static async Task<IResult> DownloadAsync(
        HttpContext http,
        IGrainFactory grains,
        SnapshotKeyLookup keys,
        SnapshotCache snapshots,
        SnapshotDownloadLimiter limiter,
        AuditTrail audit,
        TimeProvider time,
        string? uuid
    )
    {
        var (reader, problem) = await grains.FindValidReaderAsync(uuid, time);
        if (reader is null)
        {
            return problem!.ToResult();
        }

        using var lease = limiter.Acquire(reader.Id);
        var key = await keys.GetAsync(reader, http.RequestAborted);
        var snapshot = await snapshots.GetAsync(key, http.RequestAborted);
        if (key.Content.HasNames && snapshot.TicketCount > 0)
        {
            await audit.AddAccessAsync(
                reader.ToCaller(http),
                TallyAudit.DownloadToReader,
                TallyAuditSubjects.Campaign(reader.Campaign)
            );
        }

        await using var timer = time.CreateTimer(_ => http.Abort(), null, s_downloadTimeout, Timeout.InfiniteTimeSpan);
        await WriteAsync(http, snapshot.Gzip);
        return Results.Empty;
    }

    private static async Task WriteAsync(HttpContext http, byte[] compressed)
    {
        var response = http.Response;
        response.ContentType = "text/plain; charset=utf-8";
        response.Headers.CacheControl = "no-store";
        response.Headers.Append(HeaderNames.Vary, HeaderNames.AcceptEncoding);
        if (!AcceptsGzip(http.Request))
        {
            // Naming the encoding keeps the compression middleware from compressing the body again for each request.
            response.Headers.ContentEncoding = "identity";
            await using var text = new GZipStream(new MemoryStream(compressed), CompressionMode.Decompress);
            await text.CopyToAsync(response.Body, ChunkBytes, http.RequestAborted);
            return;
        }

        response.Headers.ContentEncoding = Gzip;
        response.ContentLength = compressed.Length;

        // A single write would copy the whole snapshot into the buffer of each connection.
        for (var start = 0; start < compressed.Length; start += ChunkBytes)
        {
            var chunk = compressed.AsMemory(start, Math.Min(ChunkBytes, compressed.Length - start));
            await response.Body.WriteAsync(chunk, http.RequestAborted);
        }
    }

    private static bool AcceptsGzip(HttpRequest request) =>
        request
            .GetTypedHeaders()
            .AcceptEncoding.Any(encoding =>
                encoding.Value.Equals(Gzip, StringComparison.OrdinalIgnoreCase) && (encoding.Quality ?? 1) > 0
            );
}
