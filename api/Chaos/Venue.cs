using System.Net;

namespace Actors.Api.Chaos;

/// <summary>A test campaign with its readers and a continuously replenished supply of certificates.</summary>
internal sealed class Venue
{
    private const int Lot = 100;
    private const int InStock = 300;
    private const int ScansPerCertificate = 4;
    private const int Latest = 40;
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);

    private readonly List<Guid> _certificates = [];
    private readonly string _token;
    private int _scans;

    private Venue(string campaign, string token, ImmutableArray<Guid> readers)
    {
        Campaign = campaign;
        _token = token;
        Readers = readers;
    }

    public string Campaign { get; }

    public ImmutableArray<Guid> Readers { get; }

    private bool NeedsCertificates
    {
        get
        {
            lock (_certificates)
            {
                return _certificates.Count - (_scans / ScansPerCertificate) < InStock;
            }
        }
    }

    /// <summary>Creates the campaign, its readers and the initial certificates.</summary>
    /// <exception cref="IOException">The API rejected a request or is unreachable.</exception>
    public static async Task<Venue> OpenAsync(
        Uri server,
        string token,
        string campaign,
        int readers,
        CancellationToken cancellationToken
    )
    {
        using var office = new LoadClient([server], 0, new ScanHistory(), token);
        var venue = new Venue(campaign, token, [.. Enumerable.Range(0, readers).Select(_ => Guid.NewGuid())]);
        await office.InsistAsync(
            HttpMethod.Put,
            $"api/campaigns/{campaign}",
            new { name = campaign },
            cancellationToken
        );
        // Fail before the load starts if the token cannot read the log.
        await office.InsistAsync(HttpMethod.Get, $"api/campaigns/{campaign}/events", body: null, cancellationToken);
        foreach (var reader in venue.Readers)
        {
            await office.InsistAsync(
                HttpMethod.Post,
                $"qrcode/{campaign}/save-reader/{reader}",
                new { name = "Door", tally = true },
                cancellationToken
            );
        }

        while (venue.NeedsCertificates)
        {
            await venue.MakeLotAsync(
                async (path, lot) => await office.InsistAsync(HttpMethod.Post, path, lot, cancellationToken)
            );
        }

        return venue;
    }

    /// <summary>
    /// Returns the next certificate to scan. Each is returned several times in a row, so that doors race for it.
    /// If the supply runs out, a recent certificate is reused.
    /// </summary>
    public Guid Next()
    {
        lock (_certificates)
        {
            var index = _scans / ScansPerCertificate;
            if (index < _certificates.Count)
            {
                _scans++;
                return _certificates[index];
            }

            return _certificates[^Random.Shared.Next(1, Latest)];
        }
    }

    /// <summary>Creates certificates as they are used up, until the load is stopped.</summary>
    public async Task SupplyAsync(
        IReadOnlyList<Uri> servers,
        ScanHistory history,
        CancellationToken enough,
        CancellationToken now
    )
    {
        using var office = new LoadClient(servers, 0, history, _token);
        while (!enough.IsCancellationRequested)
        {
            if (NeedsCertificates)
            {
                await MakeLotAsync((path, lot) => office.TryAsync(HttpMethod.Post, path, lot, now));
            }
            else
            {
                await Task.Delay(s_pause, TimeProvider.System, now);
            }
        }
    }

    /// <summary>Reads all of the campaign's entry scans from the event log.</summary>
    public async Task<List<(Guid Certificate, Guid Event, string Outcome)>> ReadLogAsync(
        IReadOnlyList<Uri> servers,
        CancellationToken cancellationToken
    )
    {
        using var office = new LoadClient(servers, 0, new ScanHistory(), _token);
        var scans = new List<(Guid Certificate, Guid Event, string Outcome)>();
        var page = new Tallying.EventsAnswer([], "", More: true);
        while (page.More)
        {
            var answer = await office.InsistAsync(
                HttpMethod.Get,
                $"api/campaigns/{Campaign}/events?limit=1000&cursor={page.Cursor}",
                body: null,
                cancellationToken
            );
            page = answer.Deserialize<Tallying.EventsAnswer>(JsonSerializerOptions.Web)!;
            scans.AddRange(
                page.Events.Where(row => row.Type == "seen")
                    .Select(row => (row.CertificateId, row.EventId, row.Outcome))
            );
        }

        return scans;
    }

    private async Task MakeLotAsync(Func<string, object, Task<JsonElement?>> post)
    {
        var lot = Enumerable.Range(0, Lot).Select(_ => Guid.NewGuid()).ToList();
        var answer = await post(
            $"api/campaigns/{Campaign}/certificates",
            lot.ConvertAll(uuid => new { uuid, data = new { name = "Ada" } })
        );
        if (answer?.GetProperty("saved").GetInt32() == Lot)
        {
            lock (_certificates)
            {
                _certificates.AddRange(lot);
            }
        }
    }
}

/// <summary>
/// An HTTP client that records failures. Like a load balancer, it fails over to the next API process when the current
/// one is unreachable.
/// </summary>
internal sealed class LoadClient(IReadOnlyList<Uri> servers, int first, ScanHistory history, string? token = null)
    : IDisposable
{
    private const int Attempts = 25;
    private const int ShownCharacters = 300;

    /// <summary>The same request timeout that the reader page uses.</summary>
    private static readonly TimeSpan s_deadline = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_afterFailure = TimeSpan.FromMilliseconds(200);

    private readonly HttpClient _http = new()
    {
        Timeout = s_deadline,
        DefaultRequestHeaders = { Authorization = token is null ? null : new("Bearer", token) },
    };
    private int _server = first;
    private (string Reason, ViolationKind? Violation) _failure;

    /// <summary>The API process that currently receives the requests.</summary>
    public Uri Server => servers[_server % servers.Count];

    /// <summary>Sends a request and returns the JSON response. On failure, returns null after a short delay.</summary>
    public async Task<JsonElement?> TryAsync(
        HttpMethod method,
        string path,
        object? body,
        CancellationToken cancellationToken
    )
    {
        history.CountRequest();
        var what = $"{method} {new Uri(Server, path).GetLeftPart(UriPartial.Path)}";
        try
        {
            using var request = new HttpRequestMessage(method, new Uri(Server, path))
            {
                Content = body is null ? null : JsonContent.Create(body),
            };
            using var answer = await _http.SendAsync(request, cancellationToken);
            var text = await answer.Content.ReadAsStringAsync(cancellationToken);
            var isJson =
                answer.Content.Headers.ContentType?.MediaType?.EndsWith("json", StringComparison.Ordinal) is true;
            if (answer.IsSuccessStatusCode && isJson)
            {
                return JsonSerializer.Deserialize<JsonElement>(text);
            }

            // A response that is not JSON comes from a proxy.
            var isOutage = isJson
                ? answer is { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter: not null }
                : answer.StatusCode
                    is HttpStatusCode.BadGateway
                        or HttpStatusCode.ServiceUnavailable
                        or HttpStatusCode.GatewayTimeout;
            var status = (int)answer.StatusCode;
            if (isOutage)
            {
                _failure = ($"{what}: {status}", null);
            }
            else
            {
                var excerpt = text[..Math.Min(text.Length, ShownCharacters)].ReplaceLineEndings(" ");
                _failure = ($"{what}: {status} {excerpt}", ViolationKind.BadAnswer);
            }
        }
        catch (HttpRequestException exception)
        {
            _failure = ($"{what}: {exception.GetBaseException().Message}", null);
            _server++;
        }
        catch (TaskCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            _failure = ($"{what}: no response within {s_deadline.TotalSeconds} s", ViolationKind.NoAnswer);
            _server++;
        }

        await FailAsync(_failure.Reason, _failure.Violation, cancellationToken);
        return null;
    }

    /// <summary>Sends a request and returns the JSON response, retrying during a short outage.</summary>
    /// <exception cref="IOException">The API rejected the request or is unreachable.</exception>
    public async Task<JsonElement> InsistAsync(
        HttpMethod method,
        string path,
        object? body,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            if (await TryAsync(method, path, body, cancellationToken) is { } answer)
            {
                return answer;
            }

            if (_failure.Violation is not null || attempt == Attempts)
            {
                throw new IOException(_failure.Reason);
            }
        }
    }

    /// <summary>Records a failure and waits for the retry delay.</summary>
    public Task FailAsync(string why, ViolationKind? violation, CancellationToken cancellationToken)
    {
        history.Fail(why, violation);
        return Task.Delay(s_afterFailure, TimeProvider.System, cancellationToken);
    }

    public void Dispose() => _http.Dispose();
}
