using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;

namespace Actors.Permits;

/// <summary>
/// Synchronizes dossiers from Kinto, if it is configured. Each run fetches the records that were modified or deleted
/// since the previous run. Kinto's <c>Backoff</c> and <c>Retry-After</c> headers are honoured.
/// </summary>
internal sealed partial class KintoSource(
    DossierReader reader,
    DossierStore dossiers,
    IGrainFactory grains,
    IOptions<PermitOptions> options,
    SkippedItemTracker skipped,
    TimeProvider time,
    ILogger<KintoSource> logger
) : IDossierSource, IDisposable
{
    private const int PageSize = 500;
    private const int MaxRecordBytes = 64 << 20;
    private const int KeysPerRequest = 50;
    private const int MaxAttempts = 5;

    /// <summary>
    /// How far each synchronization overlaps the previous one. A change can appear in Kinto some time after its
    /// timestamp, and would be missed without the overlap.
    /// </summary>
    private static readonly TimeSpan s_syncOverlap = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_baseRetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The longest wait between two requests. If Kinto's <c>Retry-After</c> header asks for more, the synchronization
    /// fails and its job is retried later.
    /// </summary>
    private static readonly TimeSpan s_maxDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_requestTimeout = TimeSpan.FromMinutes(1);

    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            AutomaticDecompression = DecompressionMethods.All,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        }
    )
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    /// <summary>
    /// The ETag from the last complete synchronization. It is sent as <c>If-None-Match</c>, so that Kinto can respond
    /// with 304 if nothing has changed.
    /// </summary>
    private string? _etag;

    public void Dispose() => _http.Dispose();

    public async Task<long> SyncAsync(DateTimeOffset? since, CancellationToken cancellationToken)
    {
        if (options.Value.Source is not { } source)
        {
            return 0;
        }

        var from = since is { } last ? $"&_since={(last - s_syncOverlap).ToUnixTimeMilliseconds()}" : "";
        var list = $"{source.AbsoluteUri.TrimEnd('/')}/dossiers/records?_sort=last_modified&_limit={PageSize}";
        var run = new SyncRun([], []);
        var (changed, etag) = await ImportPagesAsync(
            new Uri(list + from),
            since is null ? null : _etag,
            run,
            cancellationToken
        );

        // Kinto can hold several records for one dossier, and a dossier must be deleted only if none remains. For each
        // deleted record, fetch the other records of the same dossier.
        foreach (var ids in run.DeletedRecordIds.Chunk(KeysPerRequest).ToList())
        {
            var keys = await Task.WhenAll(
                ids.Select(async id => await dossiers.FindKeyBySourceIdAsync(id, cancellationToken))
            );
            var filter = string.Join(',', keys.OfType<string>());
            if (filter.Length > 0)
            {
                var duplicates = await ImportPagesAsync(
                    new Uri($"{list}&in_ds_key={filter}"),
                    previousEtag: null,
                    run,
                    cancellationToken
                );
                changed += duplicates.Changed;
            }
        }

        changed += await ApplyDeletionsAsync(run, cancellationToken);
        _etag = etag;
        return changed;
    }

    private async Task<(long Changed, string? Version)> ImportPagesAsync(
        Uri address,
        string? previousEtag,
        SyncRun run,
        CancellationToken cancellationToken
    )
    {
        var changed = 0L;
        string? etag = null;
        while (true)
        {
            using var page = await GetPageWithRetriesAsync(
                address,
                etag is null ? previousEtag : null,
                cancellationToken
            );
            if (page.StatusCode is HttpStatusCode.NotModified)
            {
                return (0, previousEtag);
            }

            etag ??= page.Headers.ETag?.ToString();
            changed += await ImportPageAsync(page, run, cancellationToken);
            if (ParseDelayHeader(page, "Backoff") is { } delay)
            {
                await Task.Delay(delay < s_maxDelay ? delay : s_maxDelay, time, cancellationToken);
            }

            if (GetNextPageUrl(address, page) is not { } next)
            {
                return (changed, etag);
            }

            address = next;
        }
    }

    private async Task<long> ImportPageAsync(HttpResponseMessage page, SyncRun run, CancellationToken cancellationToken)
    {
        var records = new List<Dossier>(PageSize);
        try
        {
            var charset = Charset.FromName(page.Content.Headers.ContentType?.CharSet) ?? new(declared: null);
            await using var body = await charset.OpenAsync(
                await page.Content.ReadAsStreamAsync(cancellationToken),
                cancellationToken
            );
            await foreach (var element in JsonArrayStreamReader.ReadAsync(body, MaxRecordBytes, cancellationToken))
            {
                // If the record's encoding is invalid, parse the raw bytes anyway. The unreadable values are then
                // reported to staff as faults of the dossier.
                if (ParseRecord(charset.TryConvertToUtf8(element, out var text) ? text : element, run) is { } record)
                {
                    records.Add(record);
                }
            }
        }
        catch (Exception exception) when (exception is HttpRequestException or IOException)
        {
            throw new KintoException(CodedText.Encode(RunError.KintoTruncated), exception);
        }

        // If a page has several records for one dossier, keep only the newest.
        Dossier[] latest =
        [
            .. records
                .GroupBy(record => record.Key)
                .Select(versions => versions.OrderBy(record => record.UpdatedAt).Last()),
        ];
        return await FanOut.RunAndCountAsync(
            latest,
            options.Value.FanOut,
            record => SaveDossierAsync(record, run),
            cancellationToken
        );
    }

    private async Task<bool> SaveDossierAsync(Dossier record, SyncRun run)
    {
        var status = SaveDossierStatus.Unchanged;
        await skipped.RunOrSkipAsync(nameof(KintoSource), $"dossier {record.Key}", async () =>
            status = await grains.GetDossierGrain(record.Key).SaveAsync(record, isBulk: true)
        );
        if (status is SaveDossierStatus.Outdated)
        {
            run.OutdatedRecordsByKey[record.Key] = record;
        }

        return status is SaveDossierStatus.Saved;
    }

    /// <summary>
    /// Deletes the dossiers whose Kinto records were deleted. Call this only after all fetched records are saved.
    /// Otherwise a dossier that was deleted and recreated in Kinto would lose its alerts.
    /// </summary>
    private Task<long> ApplyDeletionsAsync(SyncRun run, CancellationToken cancellationToken) =>
        FanOut.RunAndCountAsync(
            run.DeletedRecordIds,
            options.Value.FanOut,
            async id =>
            {
                var isChanged = false;
                await skipped.RunOrSkipAsync(nameof(KintoSource), "a deleted record", async () =>
                    isChanged = await ApplyDeletionsAsync(id, run, cancellationToken)
                );
                return isChanged;
            },
            cancellationToken
        );

    private async Task<bool> ApplyDeletionsAsync(string id, SyncRun run, CancellationToken cancellationToken)
    {
        if (await dossiers.FindKeyBySourceIdAsync(id, cancellationToken) is not { } key)
        {
            return false;
        }

        var dossier = grains.GetDossierGrain(key);
        if (
            run.OutdatedRecordsByKey.TryGetValue(key, out var older)
            && !run.DeletedRecordIds.Contains(older.SourceId ?? "")
        )
        {
            // Kinto still has an older record for this dossier, so save that record instead of deleting the dossier.
            // Give the record the stored dossier's UpdatedAt. Otherwise the grain would ignore it as outdated.
            var current = await dossier.GetAsync();
            return await SaveDossierAsync(older with { UpdatedAt = current?.Record.UpdatedAt }, run);
        }

        return await dossier.DeleteAsync();
    }

    /// <summary>
    /// Parses a Kinto record. Returns null if the record is invalid or is a deletion marker (tombstone). Invalid
    /// records are logged. Deletions are added to <paramref name="run"/> and applied at the end.
    /// </summary>
    private Dossier? ParseRecord(ReadOnlyMemory<byte> element, SyncRun run)
    {
        try
        {
            using var json = JsonDocument.Parse(element);
            var root = json.RootElement;
            if (root.TryGetProperty("deleted", out var deleted) && deleted.ValueKind is JsonValueKind.True)
            {
                if (root.TryGetProperty("id", out var id) && id.ValueKind is JsonValueKind.String)
                {
                    run.DeletedRecordIds.Add(id.GetString()!);
                }

                return null;
            }

            var (record, problem) = reader.Read(root);
            if (record is not null)
            {
                run.DeletedRecordIds.Remove(record.SourceId ?? "");
                return record;
            }

            LogRecordSkipped(problem!.ToString());
        }
        catch (JsonException exception)
        {
            LogRecordSkipped(element.IsEmpty ? "The record is larger than 64 MiB." : exception.Message);
            skipped.RecordSkippedItem(nameof(KintoSource), "an unreadable record", exception);
        }
        catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
        {
            skipped.RecordSkippedItem(nameof(KintoSource), "an unreadable record", exception);
        }

        return null;
    }

    /// <summary>
    /// Requests a page and returns a 200 or 304 response. Retries transient failures with exponential backoff.
    /// </summary>
    private async Task<HttpResponseMessage> GetPageWithRetriesAsync(
        Uri address,
        string? etag,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var reason = CodedText.Encode(RunError.KintoTimeout);
            var delay = s_baseRetryDelay * (1 << attempt);
            try
            {
                var response = await SendAsync(address, etag, cancellationToken);
                if (
                    response
                    is { StatusCode: HttpStatusCode.NotModified }
                        or { StatusCode: HttpStatusCode.OK, Content.Headers.ContentType.MediaType: "application/json" }
                )
                {
                    return response;
                }

                using (response)
                {
                    var problem = response.StatusCode switch
                    {
                        HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => CodedText.Encode(
                            RunError.KintoCredentials
                        ),
                        HttpStatusCode.NotFound => CodedText.Encode(
                            RunError.KintoNotFound,
                            address.GetLeftPart(UriPartial.Path)
                        ),
                        HttpStatusCode.OK => CodedText.Encode(RunError.KintoNotJson),
                        HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError => null,
                        var status => CodedText.Encode(RunError.KintoRejected, $"{(int)status}"),
                    };
                    if (problem is not null)
                    {
                        throw new KintoException(problem);
                    }

                    reason = CodedText.Encode(RunError.KintoUnavailable, $"{(int)response.StatusCode}");
                    delay = ParseDelayHeader(response, "Retry-After") ?? delay;
                }
            }
            catch (HttpRequestException exception)
            {
                reason = CodedText.Encode(RunError.KintoUnreachable, exception.HttpRequestError.ToString());
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // The request timed out. Retry it below.
            }

            if (attempt == MaxAttempts || delay > s_maxDelay)
            {
                throw new KintoException(reason);
            }

            await Task.Delay(delay, time, cancellationToken);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(Uri address, string? etag, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        if (options.Value.SourceLogin is { } login)
        {
            var secret = Convert.ToBase64String(Encoding.UTF8.GetBytes($"{login}:{options.Value.SourcePassword}"));
            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", secret);
        }

        if (etag is not null)
        {
            request.Headers.TryAddWithoutValidation("If-None-Match", etag);
        }

        using var timeout = new CancellationTokenSource(s_requestTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, linked.Token);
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

    private static TimeSpan? ParseDelayHeader(HttpResponseMessage response, string header) =>
        response.Headers.TryGetValues(header, out var values)
        && int.TryParse(values.First(), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds(seconds)
            : null;

    [LoggerMessage(Level = LogLevel.Warning, Message = "Skipped a Kinto record that is not a valid dossier: {Reason}")]
    private partial void LogRecordSkipped(string reason);

    /// <summary>The state of one synchronization. It is used to apply deletions after all pages are imported.</summary>
    /// <param name="DeletedRecordIds">The ids of the deleted Kinto records.</param>
    /// <param name="OutdatedRecordsByKey">
    /// Records that were skipped because the stored dossier is newer, by dossier key. Kinto can hold several records
    /// for one dossier. If the newer record was deleted, the skipped one replaces it.
    /// </param>
    private sealed record SyncRun(
        HashSet<string> DeletedRecordIds,
        ConcurrentDictionary<string, Dossier> OutdatedRecordsByKey
    );
}
