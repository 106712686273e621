using System.IO.Compression;
using System.Net;

namespace Actors.Bench.Tallying;

/// <summary>
/// Sends the requests of 50 phones that open their links at once, while another door scans. The API process has just
/// been restarted, so it must build the snapshot.
/// </summary>
internal static class OpeningCrowd
{
    public const int PhoneCount = 50;

    private const int WarmUpScanCount = 100;
    private const int PageSize = 500;
    private static readonly TimeSpan s_scanInterval = TimeSpan.FromMilliseconds(50);

    public static async Task MeasureAsync(StadiumCampaign stadium, StadiumResults results)
    {
        await stadium.RestartAsync();
        var readers = new List<string>();
        while (readers.Count < PhoneCount)
        {
            readers.Add((await stadium.AddReaderAsync()).Segments[^1]);
        }

        var door = (await stadium.AddReaderAsync()).Segments[^1];
        using var doorClient = stadium.Api.CreateClient(admin: false);
        for (var i = 0; i < WarmUpScanCount; i++)
        {
            await TryScanAsync(doorClient, door, stadium.TakeUnusedTicket());
        }

        var opening = OpenAllAsync(stadium.Api, readers);
        var latencies = new LatencySamples();
        var failureCount = 0;
        while (!opening.IsCompleted)
        {
            var startedAt = Stopwatch.GetTimestamp();
            if (!await TryScanAsync(doorClient, door, stadium.TakeUnusedTicket()))
            {
                failureCount++;
            }

            latencies.AddElapsedSince(startedAt);
            await Task.Delay(s_scanInterval, TimeProvider.System);
        }

        results.CrowdOpening = await opening;
        results.ScansDuringCrowd =
            $"{failureCount} of {latencies.Count} failed, slowest {latencies.Percentile(1) / 1_000:0.00} s";
    }

    private static async Task<bool> TryScanAsync(HttpClient client, string reader, StadiumTicket ticket)
    {
        var id = Guid.CreateVersion7().ToString();
        var scan = new
        {
            certificate = ticket.Id,
            @event = id,
            timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000d,
            answer = "ask",
        };
        try
        {
            var body = new
            {
                protocol = 2,
                limit = 1,
                events = new[] { scan },
            };
            var reply = await SyncAsync(client, reader, body, CancellationToken.None);
            return reply.GetProperty("outcomes").GetProperty(id).GetProperty("outcome").GetString() == "first";
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static async Task<string> OpenAllAsync(ApiProcess api, List<string> readers)
    {
        using var client = api.CreateClient(admin: false);
        using var timeout = new CancellationTokenSource(StadiumResults.Timeout, TimeProvider.System);
        var startedAt = Stopwatch.GetTimestamp();
        try
        {
            await Task.WhenAll(readers.Select(reader => OpenAsync(client, reader, timeout.Token)));
            return $"all have their data in {Stopwatch.GetElapsedTime(startedAt).TotalSeconds:0.0} s";
        }
        catch (OperationCanceledException)
        {
            return StadiumResults.TimedOut;
        }
        catch (HttpRequestException exception)
        {
            return $"a request failed: {exception.StatusCode}";
        }
    }

    /// <summary>Sends the requests with which a new scanner gets its copy of the event.</summary>
    public static async Task OpenAsync(HttpClient client, string reader, CancellationToken cancellationToken)
    {
        var configuration = await client.GetFromJsonAsync<JsonElement>(
            $"/pointage/configuration?uuid={reader}",
            cancellationToken
        );
        string? since = null;
        string? cursor = null;
        if (configuration.TryGetProperty("snapshotKind", out _))
        {
            var header = await DownloadSnapshotAsync(client, reader, cancellationToken);
            since = header.GetProperty("logCursor").GetString();
            cursor = header.GetProperty("feedCursor").GetString();
        }

        JsonElement page;
        do
        {
            var body = new
            {
                protocol = 2,
                limit = PageSize,
                events = Array.Empty<object>(),
                since,
            };
            page = await SyncAsync(client, reader, body, cancellationToken);
            since = page.GetProperty("timestamp").ToString();
        } while (HasMore(page));

        do
        {
            var query = cursor is null ? "" : $"&cursor={Uri.EscapeDataString(cursor)}";
            page = await GetAsync(client, $"/pointage/certificates?uuid={reader}{query}", cancellationToken);
            cursor = page.GetProperty("cursor").ToString();
        } while (HasMore(page));
    }

    /// <summary>Downloads a snapshot and returns its header. Real phones decompress the rest themselves.</summary>
    private static async Task<JsonElement> DownloadSnapshotAsync(
        HttpClient client,
        string reader,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, $"/pointage/snapshot?uuid={reader}");
            request.Headers.AcceptEncoding.ParseAdd("gzip");
            using var response = await client.SendAsync(
                request,
                HttpCompletionOption.ResponseHeadersRead,
                cancellationToken
            );
            if (response is { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter.Delta: { } delay })
            {
                await Task.Delay(delay, TimeProvider.System, cancellationToken);
                continue;
            }

            response.EnsureSuccessStatusCode();
            await using var body = await response.Content.ReadAsStreamAsync(cancellationToken);
            await using var decompressed = new GZipStream(body, CompressionMode.Decompress);
            using var text = new StreamReader(decompressed);
            var firstLine = await text.ReadLineAsync(cancellationToken);
            await body.CopyToAsync(Stream.Null, cancellationToken);
            return JsonSerializer.Deserialize<JsonElement>(firstLine!.Split('\f')[0]);
        }
    }

    private static async Task<JsonElement> GetAsync(
        HttpClient client,
        string route,
        CancellationToken cancellationToken
    ) => (await client.GetFromJsonAsync<JsonElement>(route, cancellationToken)).GetProperty("data");

    private static async Task<JsonElement> SyncAsync(
        HttpClient client,
        string reader,
        object body,
        CancellationToken cancellationToken
    )
    {
        using var response = await client.PostAsJsonAsync($"/pointage/?uuid={reader}", body, cancellationToken);
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JsonElement>(cancellationToken)).GetProperty("data");
    }

    private static bool HasMore(JsonElement page) =>
        page.TryGetProperty("more", out var more) && more.ValueKind == JsonValueKind.True;
}
