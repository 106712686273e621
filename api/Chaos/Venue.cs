using System.Net;

namespace Actors.Api.Chaos;

/// <summary>A campaign with its readers, whose office makes certificates for as long as people come.</summary>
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

    private Venue(string campaign, string token, ImmutableArray<Guid> readers) =>
        (Campaign, _token, Readers) = (campaign, token, readers);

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

    /// <summary>Makes the campaign, its readers and the first certificates.</summary>
    /// <exception cref="IOException">The server refuses, or does not answer.</exception>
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
        // a token that cannot read the log is refused before the load, not after it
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

    /// <summary>The next to be scanned: a few scans of each, at about the same time; those seen last when no new ones are left.</summary>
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

    /// <summary>Makes certificates as they are used up, until it is enough.</summary>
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
            await (
                NeedsCertificates
                    ? MakeLotAsync((path, lot) => office.TryAsync(HttpMethod.Post, path, lot, now))
                    : Task.Delay(s_pause, TimeProvider.System, now)
            );
        }
    }

    /// <summary>All scans of the campaign, as the database has them.</summary>
    public async Task<List<(Guid Certificate, Guid Event, string Outcome)>> ReadLogAsync(
        IReadOnlyList<Uri> servers,
        CancellationToken cancellationToken
    )
    {
        using var office = new LoadClient(servers, 0, new ScanHistory(), _token);
        var scans = new List<(Guid Certificate, Guid Event, string Outcome)>();
        for (var page = new Tallying.EventsAnswer([], "", More: true); page.More; )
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

/// <summary>Asks one server and writes down what fails. A server that cannot be reached is left for the next, as by a load balancer.</summary>
internal sealed class LoadClient(IReadOnlyList<Uri> servers, int first, ScanHistory history, string? token = null)
    : IDisposable
{
    private const int Attempts = 25;
    private const int ShownCharacters = 300;

    /// <summary>What a reader's page waits at most.</summary>
    private static readonly TimeSpan s_deadline = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_afterFailure = TimeSpan.FromMilliseconds(200);

    private readonly HttpClient _http = new()
    {
        Timeout = s_deadline,
        DefaultRequestHeaders = { Authorization = token is null ? null : new("Bearer", token) },
    };
    private int _server = first;
    private (string Why, ViolationKind? Violation) _failure;

    /// <summary>The server that it asks at the moment.</summary>
    public Uri Server => servers[_server % servers.Count];

    /// <summary>The answer; null, after a pause, when the request failed.</summary>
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

            // what is no JSON comes from a proxy
            var isOutage = isJson
                ? answer is { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter: not null }
                : answer.StatusCode
                    is HttpStatusCode.BadGateway
                        or HttpStatusCode.ServiceUnavailable
                        or HttpStatusCode.GatewayTimeout;
            _failure = isOutage
                ? ($"{what}: {(int)answer.StatusCode}", null)
                : (
                    $"{what}: {(int)answer.StatusCode} {text[..Math.Min(text.Length, ShownCharacters)].ReplaceLineEndings(" ")}",
                    ViolationKind.BadAnswer
                );
        }
        catch (HttpRequestException failure)
        {
            _failure = ($"{what}: {failure.GetBaseException().Message}", null);
            _server++;
        }
        catch (TaskCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            _failure = ($"{what}: no answer within {s_deadline.TotalSeconds} s", ViolationKind.NoAnswer);
            _server++;
        }

        await FailAsync(_failure.Why, _failure.Violation, cancellationToken);
        return null;
    }

    /// <summary>The answer, for which it asks again during a short outage.</summary>
    /// <exception cref="IOException">The server refuses, or does not answer.</exception>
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
                throw new IOException(_failure.Why);
            }
        }
    }

    /// <summary>Writes a failure down, and pauses.</summary>
    public Task FailAsync(string why, ViolationKind? violation, CancellationToken cancellationToken)
    {
        history.Fail(why, violation);
        return Task.Delay(s_afterFailure, TimeProvider.System, cancellationToken);
    }

    public void Dispose() => _http.Dispose();
}
