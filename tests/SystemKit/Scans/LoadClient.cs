namespace Actors.SystemKit;

/// <summary>
/// An HTTP client that records failures. Like a load balancer, it fails over to the next API process when the current
/// one is unreachable.
/// </summary>
internal sealed class LoadClient(IReadOnlyList<Uri> servers, int first, ScanHistory history, string? token = null)
    : IDisposable
{
    private const int MaxAttempts = 25;
    private const int MaxExcerptLength = 300;

    /// <summary>The request timeout. It is the same as the reader page's.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(200);

    private readonly HttpClient _http = new()
    {
        Timeout = s_timeout,
        DefaultRequestHeaders = { Authorization = token is null ? null : new("Bearer", token) },
    };
    private int _serverIndex = first;
    private (string Reason, ViolationKind? Violation) _lastFailure;

    /// <summary>The API process that currently receives the requests.</summary>
    public Uri Server => servers[_serverIndex % servers.Count];

    /// <summary>Sends a request and returns the JSON response. On failure, returns null after a short delay.</summary>
    public async Task<JsonElement?> TrySendAsync(
        HttpMethod method,
        string path,
        object? body,
        CancellationToken cancellationToken
    )
    {
        history.CountRequest();
        var requestLine = $"{method} {new Uri(Server, path).GetLeftPart(UriPartial.Path)}";
        try
        {
            using var request = new HttpRequestMessage(method, new Uri(Server, path))
            {
                Content = body is null ? null : JsonContent.Create(body),
            };
            using var response = await _http.SendAsync(request, cancellationToken);
            var text = await response.Content.ReadAsStringAsync(cancellationToken);
            var isJson =
                response.Content.Headers.ContentType?.MediaType?.EndsWith("json", StringComparison.Ordinal) is true;
            if (response.IsSuccessStatusCode && isJson)
            {
                return JsonSerializer.Deserialize<JsonElement>(text);
            }

            // A response that is not JSON comes from a proxy.
            var isOutage = isJson
                ? response is { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter: not null }
                : response.StatusCode
                    is HttpStatusCode.BadGateway
                        or HttpStatusCode.ServiceUnavailable
                        or HttpStatusCode.GatewayTimeout;
            var status = (int)response.StatusCode;
            if (isOutage)
            {
                _lastFailure = ($"{requestLine}: {status}", null);
            }
            else
            {
                var excerpt = text[..Math.Min(text.Length, MaxExcerptLength)].ReplaceLineEndings(" ");
                _lastFailure = ($"{requestLine}: {status} {excerpt}", ViolationKind.BadResponse);
            }
        }
        catch (HttpRequestException exception)
        {
            _lastFailure = ($"{requestLine}: {exception.GetBaseException().Message}", null);
            _serverIndex++;
        }
        catch (TaskCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            _lastFailure = ($"{requestLine}: no response within {s_timeout.TotalSeconds} s", ViolationKind.NoResponse);
            _serverIndex++;
        }

        await RecordFailureAsync(_lastFailure.Reason, _lastFailure.Violation, cancellationToken);
        return null;
    }

    /// <summary>Sends a request and returns the JSON response, retrying during a short outage.</summary>
    /// <exception cref="IOException">The API rejected the request or is unreachable.</exception>
    public async Task<JsonElement> SendWithRetryAsync(
        HttpMethod method,
        string path,
        object? body,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            if (await TrySendAsync(method, path, body, cancellationToken) is { } response)
            {
                return response;
            }

            if (_lastFailure.Violation is not null || attempt == MaxAttempts)
            {
                throw new IOException(_lastFailure.Reason);
            }
        }
    }

    /// <summary>Records a failure and waits for the retry delay.</summary>
    public Task RecordFailureAsync(string reason, ViolationKind? violation, CancellationToken cancellationToken)
    {
        history.RecordFailure(reason, violation);
        return Task.Delay(s_retryDelay, TimeProvider.System, cancellationToken);
    }

    public void Dispose() => _http.Dispose();
}
