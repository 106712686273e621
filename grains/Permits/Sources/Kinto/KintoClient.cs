using System.Net.Http.Headers;

namespace Actors.Permits;

/// <summary>Reads the <c>dossiers</c> collection of the configured Kinto bucket.</summary>
internal sealed class KintoClient(SourceHttpClient http, IOptions<PermitOptions> options)
{
    private const int MaxRecordBytes = 16 << 20;

    /// <summary>Bounds the memory for a server that ignores <c>_limit</c>. It is Kinto's own default limit.</summary>
    private const int MaxRecordsPerPage = 10_000;

    /// <summary>1 January 2200 in Unix milliseconds. Later timestamps are invalid.</summary>
    private const long MaxTimestamp = 7_258_118_400_000;

    public string RecordsUrl => KintoAddress.GetRecordsUrl(options.Value.Source!);

    /// <summary>Parses a Kinto timestamp, which is in Unix milliseconds. Returns null if it is invalid.</summary>
    public static DateTimeOffset? ParseTimestamp(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
        && milliseconds < MaxTimestamp
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
            : null;

    /// <summary>Requests a page and parses its records as they arrive.</summary>
    /// <param name="parse">Parses a record, or returns null to skip it. One over 16 MiB is passed as empty.</param>
    public Task<KintoPage<T>> GetPageAsync<T>(
        Uri address,
        Func<ReadOnlyMemory<byte>, T?> parse,
        bool isInteractive,
        CancellationToken cancellationToken
    )
        where T : class =>
        http.SendAsync(
            new SourceRequest(address, CreateAuthorization(), SourceErrors.Kinto) { IsInteractive = isInteractive },
            async (response, timeout) =>
                new KintoPage<T>(
                    await ReadRecordsAsync(response, parse, timeout),
                    ParseTimestamp(response.Headers.ETag?.Tag.Trim('"')),
                    response.Headers.Date,
                    GetNextPageUrl(address, response),
                    TimeSpan.FromSeconds(SourceHttpClient.GetNumberHeader(response, "Backoff") ?? 0L)
                ),
            cancellationToken
        );

    private static async Task<List<T>> ReadRecordsAsync<T>(
        HttpResponseMessage response,
        Func<ReadOnlyMemory<byte>, T?> parse,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var records = new List<T>();
        var count = 0;
        await using var body = await response.Content.ReadAsStreamAsync(cancellationToken);
        await foreach (var element in JsonArrayStreamReader.ReadAsync(body, MaxRecordBytes, cancellationToken))
        {
            count++;
            if (count > MaxRecordsPerPage)
            {
                throw new IOException("The page has too many records.");
            }

            if (parse(element) is { } record)
            {
                records.Add(record);
            }
        }

        return records;
    }

    /// <summary>
    /// Returns the URL of the next page, or null on the last page. The host in the <c>Next-Page</c> header is ignored,
    /// so that the credentials are never sent to another host.
    /// </summary>
    private static Uri? GetNextPageUrl(Uri address, HttpResponseMessage response)
    {
        if (
            !response.Headers.TryGetValues("Next-Page", out var pages)
            || !Uri.TryCreate(address, pages.First(), out var next)
        )
        {
            return null;
        }

        // Use UriBuilder, because a relative path that starts with two slashes would resolve to another host.
        return new UriBuilder(address) { Path = next.AbsolutePath, Query = next.Query }.Uri;
    }

    private AuthenticationHeaderValue? CreateAuthorization()
    {
        if (options.Value.SourceLogin is not { } login)
        {
            return null;
        }

        var secret = Convert.ToBase64String(Encoding.UTF8.GetBytes($"{login}:{options.Value.SourcePassword}"));
        return new AuthenticationHeaderValue("Basic", secret);
    }
}
