using System.Net;
using Actors.Http;

namespace Actors.Permits;

/// <summary>
/// Sends requests to dossier sources. It retries transient failures, waits for rate limits, and never follows a
/// redirect, which could lead to another host.
/// </summary>
internal sealed class SourceHttpClient(OutboundConnections outbound, TimeProvider time) : IDisposable
{
    /// <summary>The time allowed for one attempt, including the response's body.</summary>
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The longest wait between two requests. If a source asks for more, the job is retried later.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(2);

    private const int MaxAttempts = 5;

    private static readonly TimeSpan s_interactiveTimeout = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan s_baseRetryDelay = TimeSpan.FromSeconds(1);

    private readonly HttpClient _http = new(
        outbound.CreateHandler(handler => handler.AutomaticDecompression = DecompressionMethods.All)
    )
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    /// <summary>Returns the value of a header that holds a whole number, or null.</summary>
    public static long? GetNumberHeader(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(name, out var values)
        && uint.TryParse(values.First(), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    public void Dispose() => _http.Dispose();

    /// <summary>Sends a request and reads its JSON response.</summary>
    /// <param name="read">Reads the body within the timeout. It is called again if the request is retried.</param>
    /// <exception cref="DossierSourceException">The request failed.</exception>
    public async Task<T> SendAsync<T>(
        SourceRequest request,
        Func<HttpResponseMessage, CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            DossierSourceException failure;
            var delay = s_baseRetryDelay * (1 << attempt);
            try
            {
                var allowed = request.IsInteractive ? s_interactiveTimeout : RequestTimeout;
                using var timeout = new CancellationTokenSource(allowed, time);
                using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
                using var message = request.CreateMessage();
                using var response = await _http.SendAsync(
                    message,
                    HttpCompletionOption.ResponseHeadersRead,
                    linked.Token
                );
                var isTransient =
                    response.StatusCode is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError;
                if (!isTransient)
                {
                    EnsureJson(request, response);
                    return await ReadAsync(request, response, read, linked.Token);
                }

                failure = DossierSourceException.Create(request.Errors.Unavailable, $"{(int)response.StatusCode}");
                delay = GetRequestedDelay(response) ?? delay;
            }
            catch (HttpRequestException exception)
            {
                var cause = OutboundFailures.FindProxyOrTlsFailure(exception) ?? $"{exception.HttpRequestError}";
                failure = DossierSourceException.Create(request.Errors.Unreachable, cause);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                failure = DossierSourceException.Create(request.Errors.Timeout);
            }

            if (request.IsInteractive || attempt == MaxAttempts || delay > MaxDelay)
            {
                throw failure;
            }

            await Task.Delay(delay, time, cancellationToken);
        }
    }

    private static void EnsureJson(SourceRequest request, HttpResponseMessage response)
    {
        if (response is { StatusCode: HttpStatusCode.OK, Content.Headers.ContentType.MediaType: "application/json" })
        {
            return;
        }

        throw response.StatusCode switch
        {
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => DossierSourceException.Create(
                request.Errors.Credentials
            ),
            HttpStatusCode.NotFound => DossierSourceException.Create(
                request.Errors.NotFound,
                request.Address.GetComponents(UriComponents.SchemeAndServer | UriComponents.Path, UriFormat.UriEscaped)
            ),
            HttpStatusCode.OK => DossierSourceException.Create(request.Errors.NotJson),
            var status => DossierSourceException.Create(request.Errors.Rejected, $"{(int)status}"),
        };
    }

    private static async Task<T> ReadAsync<T>(
        SourceRequest request,
        HttpResponseMessage response,
        Func<HttpResponseMessage, CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await read(response, cancellationToken);
        }
        catch (Exception exception)
            when (exception is not DossierSourceException
                && exception
                    is HttpRequestException
                        or IOException
                        or InvalidDataException
                        or InvalidOperationException
                        or JsonException
            )
        {
            // Invalid Brotli data throws InvalidOperationException.
            // A timeout closes the connection, which can surface as an I/O error.
            cancellationToken.ThrowIfCancellationRequested();
            throw new DossierSourceException(CodedText.Encode(request.Errors.Truncated), exception);
        }
    }

    /// <summary>Returns how long the source asks to wait, or null. Times are compared with its own clock.</summary>
    private TimeSpan? GetRequestedDelay(HttpResponseMessage response)
    {
        if (response.Headers.RetryAfter?.Delta is { } delta)
        {
            return delta;
        }

        // Démarche numérique sends no Retry-After, but the Unix time at which its rate limit ends.
        var until = response.Headers.RetryAfter?.Date;
        if (until is null && GetNumberHeader(response, "RateLimit-Reset") is { } reset)
        {
            until = DateTimeOffset.FromUnixTimeSeconds(reset);
        }

        var delay = until - (response.Headers.Date ?? time.GetUtcNow());
        return delay > TimeSpan.Zero ? delay : null;
    }
}
