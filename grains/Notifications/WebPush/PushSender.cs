using System.Buffers.Text;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using Actors.Http;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;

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
    private readonly PushServiceClient _client;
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
        _http = new HttpClient(new RequestHandler(this, sockets)) { Timeout = Timeout.InfiniteTimeSpan };
        _client = new PushServiceClient(_http) { AutoRetryAfter = false };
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

        var authentication = await _signer.PrepareAsync(GetOrigin(endpoint), cancellationToken);
        var subscription = new Lib.Net.Http.WebPush.PushSubscription { Endpoint = endpoint.AbsoluteUri };
        subscription.SetKey(PushEncryptionKeyName.P256DH, Base64Url.EncodeToString(message.P256dh));
        subscription.SetKey(PushEncryptionKeyName.Auth, Base64Url.EncodeToString(message.Auth));
        using var timeout = new CancellationTokenSource(s_requestTimeout, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            await _client.RequestPushMessageDeliveryAsync(
                subscription,
                ToLibraryMessage(message),
                authentication,
                VapidAuthenticationScheme.Vapid,
                linked.Token
            );
            return s_acceptedResponse;
        }
        catch (PushServiceClientException exception)
        {
            var refusal = ClassifyResponse(
                (int)exception.StatusCode,
                exception.Headers?.RetryAfter,
                GetOrigin(endpoint)
            );
            return string.IsNullOrEmpty(exception.Body) ? refusal : refusal with { Reason = exception.Body };
        }
        catch (CryptographicException) when (!EcPoints.IsValidPoint(message.P256dh))
        {
            // The library checks the point when it imports it. Checking it before each push would import it twice.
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

    private static Lib.Net.Http.WebPush.PushMessage ToLibraryMessage(PushMessage message) =>
        new(new ReadOnlyMemoryContent(message.Payload))
        {
            TimeToLive = message.TtlSeconds,
            Topic = message.Topic,
            Urgency = Enum.Parse<PushMessageUrgency>(UrgencyNames.Parse(message.Urgency ?? "normal").ToString()),
        };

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

    /// <summary>
    /// Adjusts the HTTP requests that the Web Push library makes. It requests HTTP/2, and replaces the VAPID token with
    /// one whose audience (the push service's origin) includes the port. The library reads a response body without a
    /// limit, so the body is replaced with the <see cref="RefusalReason"/>.
    /// </summary>
    internal sealed class RequestHandler(PushSender sender, HttpMessageHandler next) : DelegatingHandler(next)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var endpoint = request.RequestUri!;
            request.Headers.Authorization = new AuthenticationHeaderValue(
                "vapid",
                sender._signer.GetHeaderParameter(GetOrigin(endpoint))
            );
            if (request.Headers.TryGetValues("TTL", out var ttl) && ttl.Contains("0", StringComparer.Ordinal))
            {
                // Windows' push service caches by default, and rejects a TTL of 0 as a conflict with that policy.
                // Other services ignore the header.
                request.Headers.Add("X-WNS-Cache-Policy", "no-cache");
            }

            // Without TLS, the HTTP version cannot be negotiated. RequestVersionExact is then the only way to get
            // HTTP/2.
            request.Version = HttpVersion.Version20;
            request.VersionPolicy =
                sender._settings.Http2Cleartext && endpoint.Scheme == Uri.UriSchemeHttp
                    ? HttpVersionPolicy.RequestVersionExact
                    : HttpVersionPolicy.RequestVersionOrLower;

            // The library writes parts of the body synchronously. On HTTP/2, such a write blocks its thread until
            // another thread has sent the bytes, so many concurrent requests would stall the whole thread pool.
            await request.Content!.LoadIntoBufferAsync(cancellationToken);
            var response = await base.SendAsync(request, cancellationToken);
            var reason =
                response.StatusCode >= HttpStatusCode.BadRequest
                    ? await RefusalReason.ReadAsync(response, endpoint, sender._time, cancellationToken)
                    : "";
            response.Content.Dispose();
            response.Content = new StringContent(reason);
            return response;
        }
    }
}
