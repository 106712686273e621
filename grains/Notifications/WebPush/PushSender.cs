using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using Actors.Http;

namespace Actors.Notifications;

/// <inheritdoc cref="IPushSender"/>
public sealed class PushSender : IPushSender, IDisposable
{
    /// <summary>
    /// The maximum plaintext size in bytes. A request body is limited to 4,096 bytes, of which encryption takes 103
    /// (RFC 8291, section 4).
    /// </summary>
    private const int MaxPayloadBytes = 3_993;

    private static readonly TimeSpan s_requestTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_maxRetryAfter = TimeSpan.FromHours(24);

    private static readonly PushResponse s_acceptedResponse = new(PushAnswerKind.Accepted, (int)HttpStatusCode.Created);
    private static readonly PushResponse s_invalidKeysResponse = CreateFailure(
        PushAnswerKind.Wrong,
        "the device's keys are invalid"
    );

    private readonly PushEndpointRules _endpointRules;
    private readonly PushOptions _settings;
    private readonly TimeProvider _time;
    private readonly HttpClient _http;
    private readonly VapidSigner _signer;

    /// <param name="rules">
    /// The rules for allowed endpoints. They are checked on every send, because the settings may have changed since the
    /// device subscribed.
    /// </param>
    public PushSender(
        VapidKeyProvider keys,
        VapidContact contact,
        PushEndpointRules rules,
        OutboundConnections outbound,
        IOptions<PushOptions> settings,
        TimeProvider time
    )
    {
        _endpointRules = rules;
        _settings = settings.Value;
        _time = time;
        _signer = new VapidSigner(keys, contact, time);
        var sockets = outbound.CreateGuardedHandler(
            _ => _settings.AllowPrivateEndpoints,
            handler =>
            {
                handler.ConnectTimeout = s_requestTimeout;
                handler.EnableMultipleHttp2Connections = true;
                handler.MaxConnectionsPerServer = 64;
                handler.MaxResponseHeadersLength = 16;
            }
        );
        _http = new HttpClient(sockets) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <summary>
    /// Returns the ASCII origin of an endpoint, without user information or a default port (RFC 6454, section 6.2).
    /// </summary>
    internal static string GetOrigin(Uri endpoint)
    {
        var host = endpoint.HostNameType is UriHostNameType.IPv6 ? endpoint.Host : endpoint.IdnHost;
        return endpoint.IsDefaultPort ? $"{endpoint.Scheme}://{host}" : $"{endpoint.Scheme}://{host}:{endpoint.Port}";
    }

    public async Task<PushResponse> SendAsync(PushMessage message, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (PushEndpointRules.IsRemoved(message.Endpoint))
        {
            return CreateFailure(PushAnswerKind.Gone, "the browser has removed the subscription");
        }

        if (!_endpointRules.IsAllowed(message.Endpoint.OriginalString, out var endpoint, out _))
        {
            return CreateFailure(PushAnswerKind.Forbidden, "the settings do not allow the endpoint");
        }

        if (message.Payload.Length > MaxPayloadBytes)
        {
            return CreateFailure(PushAnswerKind.Wrong, "the message is too long");
        }

        if (message.Auth.Length != 16 || !EcPoints.IsUncompressed(message.P256dh))
        {
            return s_invalidKeysResponse;
        }

        var origin = GetOrigin(endpoint);
        var authorization = await _signer.GetHeaderParameterAsync(origin, cancellationToken);
        using var timeout = new CancellationTokenSource(s_requestTimeout, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            using var request = CreateRequest(endpoint, message, authorization);
            using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, linked.Token);
            var answer = ClassifyResponse((int)response.StatusCode, response.Headers.RetryAfter, origin);
            if (response.StatusCode < HttpStatusCode.BadRequest)
            {
                return answer;
            }

            var reason = await RefusalReason.ReadAsync(response, endpoint, _time, linked.Token);
            return reason.Length == 0 ? answer : answer with { Reason = reason };
        }
        catch (CryptographicException) when (!EcPoints.IsValidPoint(message.P256dh))
        {
            // The encryption checks the point when it imports it. Checking it before each push would import it twice.
            return s_invalidKeysResponse;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return CreateRetry(
                OutboundFailures.Timeout,
                timeout.IsCancellationRequested ? "no response within 10 seconds" : "the connection timed out"
            );
        }
        catch (Exception exception) when (exception is HttpRequestException or IOException or AuthenticationException)
        {
            return CreateRetry(
                OutboundFailures.Classify(exception),
                (exception as HttpRequestException)?.HttpRequestError.ToString() ?? exception.GetType().Name
            );
        }
    }

    public void Dispose()
    {
        _http.Dispose();
        _signer.Dispose();
    }

    private static PushResponse CreateFailure(PushAnswerKind kind, string detail) =>
        new(kind, Status: 0, Detail: detail);

    private static PushResponse CreateRetry(string reason, string detail) =>
        new(PushAnswerKind.Retry, Status: 0, Detail: detail, Reason: reason);

    /// <summary>Creates the request of RFC 8030, section 5.</summary>
    private HttpRequestMessage CreateRequest(Uri endpoint, PushMessage message, string authorization)
    {
        var body = new ByteArrayContent(PushEncryption.Encrypt(message));
        body.Headers.ContentType = new MediaTypeHeaderValue("application/octet-stream");
        body.Headers.ContentEncoding.Add("aes128gcm");
        var request = new HttpRequestMessage(HttpMethod.Post, endpoint)
        {
            Content = body,
            Version = HttpVersion.Version20,

            // Without TLS, the HTTP version cannot be negotiated, so this is the only way to get HTTP/2.
            VersionPolicy =
                _settings.Http2Cleartext && endpoint.Scheme == Uri.UriSchemeHttp
                    ? HttpVersionPolicy.RequestVersionExact
                    : HttpVersionPolicy.RequestVersionOrLower,
        };
        request.Headers.Authorization = new AuthenticationHeaderValue("vapid", authorization);
        request.Headers.Add("TTL", message.TtlSeconds.ToString(CultureInfo.InvariantCulture));
        if (message.TtlSeconds == 0)
        {
            // Windows' push service caches by default, and rejects a TTL of 0 as a conflict with that policy. Other
            // services ignore the header.
            request.Headers.Add("X-WNS-Cache-Policy", "no-cache");
        }

        if (message.Urgency is not (null or "normal"))
        {
            request.Headers.Add("Urgency", message.Urgency);
        }

        if (!string.IsNullOrWhiteSpace(message.Topic))
        {
            request.Headers.Add("Topic", message.Topic);
        }

        return request;
    }

    private PushResponse ClassifyResponse(int status, RetryConditionHeaderValue? retryAfter, string origin)
    {
        if (status is 401 or 403)
        {
            _signer.EvictIfOld(origin);
        }

        return status switch
        {
            >= 200 and < 300 => s_acceptedResponse,
            404 or 410 => new(PushAnswerKind.Gone, status),
            401 or 403 => new(PushAnswerKind.Refused, status),
            406 or 408 or 425 or 429 or >= 500 => new(PushAnswerKind.Retry, status, GetRetryAfter(retryAfter)),
            _ => new(
                PushAnswerKind.Wrong,
                status,
                Detail: status is >= 300 and < 400 ? "a redirect is not followed" : null
            ),
        };
    }

    private TimeSpan? GetRetryAfter(RetryConditionHeaderValue? header)
    {
        var delay = header?.Delta ?? (header?.Date - _time.GetUtcNow());
        if (delay is null)
        {
            return null;
        }

        return TimeSpan.FromTicks(Math.Clamp(delay.Value.Ticks, 0, s_maxRetryAfter.Ticks));
    }
}
