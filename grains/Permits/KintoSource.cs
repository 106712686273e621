using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using Actors.Operations;

namespace Actors.Permits;

/// <summary>Where dossiers come from.</summary>
internal interface IDossierSource
{
    /// <summary>Has the dossiers' grains take what changed; what was taken before changes nothing. Deleted ones are forgotten.</summary>
    /// <param name="since">Since then, or null for everything.</param>
    /// <returns>How many dossiers said something new.</returns>
    /// <exception cref="IOException">The source did not answer, or not to the end: all of it is to be asked for again.</exception>
    Task<long> SyncAsync(DateTimeOffset? since, CancellationToken cancellationToken);
}

/// <summary>
/// Dossiers from a Kinto bucket, where one is set. Every record has the time of its last change there, deleted ones too, and the
/// list is asked for what changed since, page by page, as fast as the server likes.
/// </summary>
internal sealed partial class KintoSource(
    DossierReader reader,
    DossierStore dossiers,
    IGrainFactory grains,
    IOptions<PermitOptions> options,
    SkippedItems skipped,
    TimeProvider time,
    ILogger<KintoSource> log
) : IDossierSource, IDisposable
{
    private const int PageSize = 500;
    private const int MaxRecordBytes = 64 << 20;
    private const int KeysPerRequest = 50;
    private const int Tries = 5;

    /// <summary>A change can become visible after a later one.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);

    /// <summary>Who wants to be left alone for longer is asked again by the schedule.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan AnswerTime = TimeSpan.FromMinutes(1);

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

    /// <summary>What the list was called when all of it was taken last; while it is the same nothing has changed.</summary>
    private string? _version;

    public void Dispose() => _http.Dispose();

    public async Task<long> SyncAsync(DateTimeOffset? since, CancellationToken cancellationToken)
    {
        if (options.Value.Source is not { } source)
        {
            return 0;
        }

        var from = since is { } last ? $"&_since={(last - Overlap).ToUnixTimeMilliseconds()}" : "";
        var list = $"{source.AbsoluteUri.TrimEnd('/')}/dossiers/records?_sort=last_modified&_limit={PageSize}";
        var run = new Run([], []);
        var (changed, version) = await TakePagesAsync(
            new Uri(list + from),
            since is null ? null : _version,
            run,
            cancellationToken
        );

        // the source may still have a deleted dossier under another id, which an earlier run passed over as outdated
        foreach (var ids in run.Deleted.Chunk(KeysPerRequest).ToList())
        {
            var keys = await Task.WhenAll(ids.Select(async id => await dossiers.FindAsync(id, cancellationToken)));
            if (string.Join(',', keys.OfType<string>()) is { Length: > 0 } filter)
            {
                changed += (
                    await TakePagesAsync(new Uri($"{list}&in_ds_key={filter}"), known: null, run, cancellationToken)
                ).Changed;
            }
        }

        changed += await DeleteAsync(run, cancellationToken);
        _version = version;
        return changed;
    }

    private async Task<(long Changed, string? Version)> TakePagesAsync(
        Uri address,
        string? known,
        Run run,
        CancellationToken cancellationToken
    )
    {
        var (changed, version) = (0L, (string?)null);
        while (true)
        {
            using var page = await GetAsync(address, version is null ? known : null, cancellationToken);
            if (page.StatusCode is HttpStatusCode.NotModified)
            {
                return (0, known);
            }

            version ??= page.Headers.ETag?.ToString();
            changed += await TakeAsync(page, run, cancellationToken);
            if (PauseOf(page, "Backoff") is { } pause)
            {
                await Task.Delay(pause < LongestPause ? pause : LongestPause, time, cancellationToken);
            }

            if (Next(address, page) is not { } next)
            {
                return (changed, version);
            }

            address = next;
        }
    }

    private async Task<long> TakeAsync(HttpResponseMessage page, Run run, CancellationToken cancellationToken)
    {
        var records = new List<Dossier>(PageSize);
        try
        {
            var charset = Charset.Named(page.Content.Headers.ContentType?.CharSet) ?? new(declared: null);
            await using var body = await charset.OpenAsync(
                await page.Content.ReadAsStreamAsync(cancellationToken),
                cancellationToken
            );
            await foreach (var element in ListElements.ReadAsync(body, MaxRecordBytes, cancellationToken))
            {
                // nobody can correct a line here: a text that stays unreadable is a fault of its dossier, which the staff sees
                if (Read(charset.TryToUtf8(element, out var text) ? text : element, run) is { } record)
                {
                    records.Add(record);
                }
            }
        }
        catch (HttpRequestException failure)
        {
            throw new IOException("La réponse de Kinto s'interrompt ; la tâche réessaiera.", failure);
        }

        // of two records of one dossier the later counts
        Dossier[] latest =
        [
            .. records.GroupBy(record => record.Key).Select(same => same.OrderBy(record => record.UpdatedAt).Last()),
        ];
        return await FanOut.CountAsync(
            latest,
            options.Value.FanOut,
            record => SaveAsync(record, run),
            cancellationToken
        );
    }

    private async Task<bool> SaveAsync(Dossier record, Run run)
    {
        var status = SaveDossierStatus.Unchanged;
        await skipped.RunOrSkipAsync(nameof(KintoSource), $"dossier {record.Key}", async () =>
            status = await grains.GetDossierGrain(record.Key).SaveAsync(record, isBulk: true)
        );
        if (status is SaveDossierStatus.Outdated)
        {
            run.Outdated[record.Key] = record;
        }

        return status is SaveDossierStatus.Saved;
    }

    /// <summary>After all pages: a dossier that came again under a new id is no longer found by its old one, and keeps its alerts.</summary>
    private Task<long> DeleteAsync(Run run, CancellationToken cancellationToken) =>
        FanOut.CountAsync(
            run.Deleted,
            options.Value.FanOut,
            async id =>
            {
                var isChanged = false;
                await skipped.RunOrSkipAsync(nameof(KintoSource), "a deleted record", async () =>
                    isChanged = await DeleteAsync(id, run, cancellationToken)
                );
                return isChanged;
            },
            cancellationToken
        );

    private async Task<bool> DeleteAsync(string id, Run run, CancellationToken cancellationToken)
    {
        if (await dossiers.FindAsync(id, cancellationToken) is not { } key)
        {
            return false;
        }

        var dossier = grains.GetDossierGrain(key);
        return run.Outdated.TryGetValue(key, out var older) && !run.Deleted.Contains(older.SourceId ?? "")
            // dated as the record that it replaces, or it would be outdated again
            ? await SaveAsync(older with { UpdatedAt = (await dossier.GetAsync())?.Record.UpdatedAt }, run)
            : await dossier.DeleteAsync();
    }

    /// <summary>The dossier of a record; a deletion is noted for the end. One without a key cannot be kept; it is told in the log, and the others go on.</summary>
    private Dossier? Read(ReadOnlyMemory<byte> element, Run run)
    {
        try
        {
            using var json = JsonDocument.Parse(element);
            var root = json.RootElement;
            if (root.TryGetProperty("deleted", out var deleted) && deleted.ValueKind is JsonValueKind.True)
            {
                if (root.TryGetProperty("id", out var id) && id.ValueKind is JsonValueKind.String)
                {
                    run.Deleted.Add(id.GetString()!);
                }

                return null;
            }

            var (record, problem) = reader.Read(root);
            if (record is not null)
            {
                run.Deleted.Remove(record.SourceId ?? "");
                return record;
            }

            LogRefused(problem!);
        }
        catch (JsonException failure)
        {
            LogRefused(element.IsEmpty ? "It is larger than 64 MiB." : failure.Message);
            skipped.Add(nameof(KintoSource), "an unreadable record", failure);
        }
        catch (Exception failure) when (Failures.IsBadItem(failure))
        {
            skipped.Add(nameof(KintoSource), "an unreadable record", failure);
        }

        return null;
    }

    /// <summary>A page, or the answer that nothing changed since the version. What fails for a moment is asked for again.</summary>
    private async Task<HttpResponseMessage> GetAsync(Uri address, string? version, CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            var (failure, pause) = ("ne répond pas", FirstPause * (1 << attempt));
            try
            {
                var response = await SendAsync(address, version, cancellationToken);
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
                        HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden =>
                            "refuse l'identifiant ou le mot de passe (DS_API_LOGIN, DS_API_PASSWORD)",
                        HttpStatusCode.NotFound => $"ne connaît pas {address.GetLeftPart(UriPartial.Path)} (DS_API)",
                        HttpStatusCode.OK => "a répondu autre chose que du JSON (DS_API)",
                        HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError => null,
                        var status => $"refuse la demande ({(int)status})",
                    };
                    if (problem is not null)
                    {
                        throw new IOException($"Kinto {problem}.");
                    }

                    (failure, pause) = (
                        $"répond {(int)response.StatusCode}",
                        PauseOf(response, "Retry-After") ?? pause
                    );
                }
            }
            catch (HttpRequestException unreachable)
            {
                failure = $"est injoignable ({unreachable.HttpRequestError})";
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // it had its time
            }

            if (attempt == Tries || pause > LongestPause)
            {
                throw new IOException($"Kinto {failure} ; la tâche réessaiera.");
            }

            await Task.Delay(pause, time, cancellationToken);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(Uri address, string? version, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        if (options.Value.SourceLogin is { } login)
        {
            var secret = Convert.ToBase64String(Encoding.UTF8.GetBytes($"{login}:{options.Value.SourcePassword}"));
            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", secret);
        }

        if (version is not null)
        {
            request.Headers.TryAddWithoutValidation("If-None-Match", version);
        }

        using var late = new CancellationTokenSource(AnswerTime, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, limit.Token);
    }

    /// <summary>The next page lies at the same server, whatever it calls itself: nobody else gets the password.</summary>
    private static Uri? Next(Uri address, HttpResponseMessage response) =>
        response.Headers.TryGetValues("Next-Page", out var pages) && Uri.TryCreate(address, pages.First(), out var next)
            // a path that begins with two slashes would be read as another host
            ? new UriBuilder(address) { Path = next.AbsolutePath, Query = next.Query }.Uri
            : null;

    private static TimeSpan? PauseOf(HttpResponseMessage response, string header) =>
        response.Headers.TryGetValues(header, out var values)
        && int.TryParse(values.First(), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds(seconds)
            : null;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A record of the source is no dossier and was left out: {Reason}"
    )]
    private partial void LogRefused(string reason);

    /// <summary>What is left for the end of a run: the ids that the source deleted, and by key the older records that may take their place.</summary>
    private sealed record Run(HashSet<string> Deleted, ConcurrentDictionary<string, Dossier> Outdated);
}
