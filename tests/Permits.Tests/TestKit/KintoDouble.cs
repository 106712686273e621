using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.TestKit;

/// <summary>
/// A fake Kinto server over real HTTP. It serves a collection of dossiers with tombstones, basic authentication,
/// pagination, and the documented ETag, Next-Page and Total-Records headers. A test can inject faults.
/// </summary>
public sealed class KintoDouble : IAsyncDisposable
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (long Modified, string Json)> _records = new(StringComparer.Ordinal);
    private readonly List<string> _receivedQueryStrings = [];
    private readonly WebApplication _app = LoopbackServer.Create();
    private long _lastModifiedUnixMilliseconds;

    /// <summary>The URL of the collections, as an operator would configure it.</summary>
    public Uri Address => new($"{_app.Urls.Single()}/v1/buckets/ds_collector/collections");

    /// <summary>
    /// A hook that runs before each request, with the request's zero-based index. It returns true if it has handled the
    /// request itself.
    /// </summary>
    public Func<int, HttpContext, Task<bool>> InterceptRequest { get; set; } = (_, _) => Task.FromResult(false);

    /// <summary>The most records on a page, whatever the request asks for, like Kinto's <c>paginate_by</c>.</summary>
    public int MaxPageSize { get; set; } = int.MaxValue;

    /// <summary>The query strings received so far.</summary>
    public IReadOnlyList<string> ReceivedQueryStrings
    {
        get
        {
            lock (_lock)
            {
                return [.. _receivedQueryStrings];
            }
        }
    }

    /// <summary>Creates and starts a server.</summary>
    public static async Task<KintoDouble> StartAsync()
    {
        var server = new KintoDouble();
        server._app.MapGet("/v1/buckets/ds_collector/collections/dossiers/records", server.HandleRequestAsync);
        await server._app.StartAsync();
        return server;
    }

    /// <summary>Creates or replaces a record. Modification times strictly increase, as in Kinto.</summary>
    public void Put(SampleDossier dossier, DateTimeOffset now) =>
        Put(dossier.Json["id"]!.GetValue<string>(), dossier.ToString(), now);

    /// <summary>Creates or replaces a record from raw JSON.</summary>
    public void Put(string id, string json, DateTimeOffset now)
    {
        lock (_lock)
        {
            _lastModifiedUnixMilliseconds = Math.Max(_lastModifiedUnixMilliseconds + 1, now.ToUnixTimeMilliseconds());
            _records[id] = (_lastModifiedUnixMilliseconds, json);
        }
    }

    /// <summary>Creates a record without advancing the collection's timestamp, as a late transaction does.</summary>
    public void PutWithLatestTimestamp(SampleDossier dossier)
    {
        lock (_lock)
        {
            _records[dossier.Json["id"]!.GetValue<string>()] = (_lastModifiedUnixMilliseconds, dossier.ToString());
        }
    }

    /// <summary>Replaces a record with a tombstone.</summary>
    public void Delete(SampleDossier dossier, DateTimeOffset now)
    {
        var id = dossier.Json["id"]!.GetValue<string>();
        Put(id, $$"""{"id":"{{id}}","deleted":true}""", now);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task HandleRequestAsync(HttpContext http)
    {
        int before;
        lock (_lock)
        {
            before = _receivedQueryStrings.Count;
            _receivedQueryStrings.Add(http.Request.QueryString.Value ?? "");
        }

        if (await InterceptRequest(before, http))
        {
            return;
        }

        if (http.Request.Headers.Authorization != $"Basic {Convert.ToBase64String("wif:sécret"u8)}")
        {
            http.Response.StatusCode = StatusCodes.Status401Unauthorized;
            return;
        }

        var query = http.Request.Query;
        var since = ParseNumber(query["_since"].ToString().Trim('"'));
        var from = (int)ParseNumber(query["_token"]);
        var limit = Math.Min((int)ParseNumber(query["_limit"]), MaxPageSize);
        List<string> found;
        lock (_lock)
        {
            var etag = $"\"{_lastModifiedUnixMilliseconds.ToString(CultureInfo.InvariantCulture)}\"";
            http.Response.Headers.ETag = etag;

            // Kinto returns tombstones only if the request has _since.
            found =
            [
                .. _records
                    .Values.Where(record =>
                        record.Modified > since
                        && (since > 0 || !record.Json.Contains("\"deleted\":true", StringComparison.Ordinal))
                    )
                    .OrderBy(record => record.Modified)
                    .Select(record => record.Json),
            ];
        }

        if (query.TryGetValue("in_ds_key", out var keys))
        {
            found.RemoveAll(json =>
                !keys.ToString().Split(',').Any(key => json.Contains($"\"{key}\"", StringComparison.Ordinal))
            );
        }

        http.Response.Headers["Total-Records"] = found.Count.ToString(CultureInfo.InvariantCulture);
        if (from + limit < found.Count)
        {
            // Imitate Kinto behind a proxy: its next-page link has an internal host name that clients cannot resolve.
            http.Response.Headers["Next-Page"] =
                $"http://kinto.internal{http.Request.Path}?_since={since}&_limit={limit}&_token={from + limit}";
        }

        http.Response.ContentType = "application/json";
        await http.Response.WriteAsync(
            $$"""{"data":[{{string.Join(',', found.Skip(from).Take(limit))}}]}""",
            Encoding.UTF8
        );
    }

    private static long ParseNumber(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
