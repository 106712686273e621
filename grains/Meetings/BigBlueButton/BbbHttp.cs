using System.Collections.Concurrent;
using System.Net;
using Actors.Http;

namespace Actors.Meetings;

/// <summary>Sends HTTP requests to BigBlueButton servers and treats their responses as untrusted.</summary>
/// <remarks>A signed URL is as sensitive as a password, so error messages never include the query string.</remarks>
public sealed class BbbHttp(OutboundConnections outbound, IOptions<MeetingOptions> options, TimeProvider time)
    : IDisposable
{
    private readonly HttpClient _http = new(
        outbound.CreateHandler(handler =>
        {
            handler.AutomaticDecompression = DecompressionMethods.All;
            handler.MaxConnectionsPerServer = 16;
        })
    )
    {
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = 16 << 20,
    };

    /// <summary>The URL at which the API has answered, by the server's address.</summary>
    private readonly ConcurrentDictionary<Uri, string> _apiUrls = new();

    public void Dispose() => _http.Dispose();

    /// <summary>Returns the URL of a server's API. It is only the usual one until the server has answered.</summary>
    internal string GetApiUrl(Uri server) => _apiUrls.GetValueOrDefault(server) ?? BbbAddress.ListApiUrls(server)[0];

    /// <summary>Calls a server's API. Until a call succeeds, tries each URL that the address can mean.</summary>
    /// <param name="call">The part of the URL that follows <c>/api</c>.</param>
    /// <exception cref="IOException">The request failed or timed out, or the response is invalid.</exception>
    internal async Task<(BbbResponse Answer, DateTimeOffset? Date)> CallAsync(
        Uri server,
        string call,
        CancellationToken cancellationToken
    )
    {
        var apiUrls = _apiUrls.TryGetValue(server, out var known) ? [known] : BbbAddress.ListApiUrls(server);
        Task<(BbbResponse Answer, DateTimeOffset? Date)>? firstRequest = null;
        foreach (var apiUrl in apiUrls)
        {
            var request = GetAsync(new(apiUrl + call), cancellationToken);
            firstRequest ??= request;
            if (await IsFromApiAsync(request))
            {
                var response = await request;
                if (response.Answer.IsSuccess)
                {
                    _apiUrls.TryAdd(server, apiUrl);
                }

                return response;
            }
        }

        // The failure at the usual URL is the most telling.
        return await firstRequest!;
    }

    /// <summary>Sends a GET request and returns the parsed response and its <c>Date</c> header.</summary>
    /// <exception cref="IOException">The request failed or timed out, or the response is invalid.</exception>
    internal async Task<(BbbResponse Answer, DateTimeOffset? Date)> GetAsync(
        Uri address,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(options.Value.Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            using var response = await _http.GetAsync(address, linked.Token);
            var result = (int)response.StatusCode switch
            {
                >= 300 and < 400 when Uri.TryCreate(address, response.Headers.Location, out var target) =>
                    ConvertRedirectToError(response.StatusCode, address, target),
                413 or 414 or 431 => BbbResponse.CreateFailure(
                    BbbResponse.RequestTooLongKey,
                    "The request is too long for the BigBlueButton server. Shorten long parameters such as welcome."
                ),
                >= 500 and var status => throw new IOException($"The BigBlueButton server returned HTTP {status}."),
                _ => BbbResponse.Read(await response.Content.ReadAsStreamAsync(linked.Token)),
            };
            return (result, response.Headers.Date);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException("The request to the BigBlueButton server timed out.", exception);
        }
        catch (Exception exception) when (exception is InvalidDataException or InvalidOperationException)
        {
            // Brotli throws the second, and the other decoders the first.
            throw new IOException("The BigBlueButton server's response cannot be decompressed.", exception);
        }
        catch (HttpRequestException exception)
        {
            var cause = OutboundFailures.FindProxyOrTlsFailure(exception) ?? $"{exception.HttpRequestError}";
            var isTooLarge = exception.HttpRequestError is HttpRequestError.ConfigurationLimitExceeded;
            throw new IOException(
                isTooLarge
                    ? "The BigBlueButton server's response is too large."
                    : $"The BigBlueButton server cannot be reached ({cause}).",
                exception
            );
        }
    }

    /// <summary>Returns whether the API answered. Throws if the host did not, because no other path would.</summary>
    private static async Task<bool> IsFromApiAsync(Task<(BbbResponse Answer, DateTimeOffset? Date)> request)
    {
        try
        {
            var (answer, _) = await request;
            return answer.MessageKey
                is not (
                    BbbResponse.RedirectedKey
                    or BbbResponse.RequestTooLongKey
                    or BbbRefusals.UnsupportedRequestKey
                );
        }
        catch (IOException exception)
            when (exception.InnerException is not (HttpRequestException or OperationCanceledException))
        {
            return false;
        }
    }

    /// <summary>
    /// Converts a redirect to an error, because redirects are never followed. For a permanent redirect, or one between
    /// HTTP and HTTPS, returns a failed response: the configured URL is wrong. For any other redirect, such as one to a
    /// maintenance page, throws <see cref="IOException"/> so that the caller retries.
    /// </summary>
    private static BbbResponse ConvertRedirectToError(HttpStatusCode status, Uri address, Uri target)
    {
        var location = $"{target.Scheme}://{target.Authority}{target.AbsolutePath}";
        var message = $"The BigBlueButton server redirects to {location}, and redirects are not followed.";
        var isPermanent = status is HttpStatusCode.MovedPermanently or HttpStatusCode.PermanentRedirect;
        if (isPermanent || target.Scheme != address.Scheme)
        {
            return BbbResponse.CreateFailure(BbbResponse.RedirectedKey, message);
        }

        throw new IOException(message);
    }
}
