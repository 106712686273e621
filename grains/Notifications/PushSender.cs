using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;

namespace Actors.Notifications;

/// <summary>Sends to push services (RFC 8030): encrypted for the device (RFC 8291), signed by us (RFC 8292).</summary>
internal interface IPushSender
{
    /// <summary>
    /// Sends a message and tells what came of it. Whatever a service or the network does is a value, never an exception; it
    /// is bounded by a time-out of 10 seconds.
    /// </summary>
    /// <param name="cancellationToken">Gives it up; whether it was taken is then unknown.</param>
    Task<PushAnswer> SendAsync(PushMessage message, CancellationToken cancellationToken);
}

/// <param name="P256dh">Its public key: 65 bytes.</param>
/// <param name="Auth">Its secret: 16 bytes.</param>
/// <param name="Payload">What it is to read, at most 3,993 bytes.</param>
/// <param name="TtlSeconds">For how many seconds the service may keep it, from 0.</param>
/// <param name="Urgency"><c>very-low</c>, <c>low</c>, <c>normal</c> or <c>high</c>; null for the service's default.</param>
/// <param name="Topic">It takes the place of an undelivered one of the same topic; at most 32 of A-Z, a-z, 0-9, - and _; or null.</param>
internal sealed record PushMessage(
    Uri Endpoint,
    byte[] P256dh,
    byte[] Auth,
    ReadOnlyMemory<byte> Payload,
    int TtlSeconds,
    string? Urgency,
    string? Topic
);

/// <param name="Status">The HTTP status: 201 for whatever says that it was taken; 0 when there was no answer.</param>
/// <param name="RetryAfter">For how long the service wants to be left alone, or null.</param>
/// <param name="Detail">What went wrong, without addresses and keys; or null.</param>
internal readonly record struct PushAnswer(
    PushAnswerKind Kind,
    int Status,
    TimeSpan? RetryAfter = null,
    string? Detail = null
);

/// <summary>What a push service's answer means (RFC 8030, section 5; facts.md, section 3.2).</summary>
public enum PushAnswerKind
{
    /// <summary>Taken: 201, or any other success.</summary>
    Accepted = 0,

    /// <summary>The subscription has ended: 404 or 410.</summary>
    Gone = 1,

    /// <summary>Not now: 429, 5xx, no connection, no answer in time.</summary>
    Retry = 2,

    /// <summary>Our keys are refused: 401 or 403.</summary>
    Refused = 3,

    /// <summary>The message is refused, and will be again: 400, 413 and all others.</summary>
    Wrong = 4,

    /// <summary>Not sent: the endpoint leads where it must not.</summary>
    Forbidden = 5,
}

/// <inheritdoc cref="IPushSender"/>
internal sealed class PushSender : IPushSender, IDisposable
{
    /// <summary>A body has 4,096 bytes at most (RFC 8291, section 4), of which 103 are not the message's.</summary>
    private const int MaxPayload = 3_993;

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(24);

    private static readonly PushAnswer s_accepted = new(PushAnswerKind.Accepted, (int)HttpStatusCode.Created);

    private readonly VapidKeys _keys;
    private readonly PushEndpointRules _rules;
    private readonly PushOptions _settings;
    private readonly TimeProvider _time;
    private readonly HttpClient _http;
    private readonly PushServiceClient _client;
    private readonly VapidTokenCache _tokens;
    private VapidAuthentication? _authentication;

    /// <param name="rules">Which endpoints are sent to; they may have changed since the device was subscribed.</param>
    /// <param name="trust">What certificates are judged by; null for what the machine trusts.</param>
    public PushSender(
        VapidKeys keys,
        PushEndpointRules rules,
        IPushNetwork network,
        IOptions<PushOptions> settings,
        TimeProvider time,
        X509ChainPolicy? trust = null
    )
    {
        (_keys, _rules, _settings, _time, _tokens) = (keys, rules, settings.Value, time, new VapidTokenCache(time));
        var connector = new PushConnector(network, settings.Value.AllowPrivateEndpoints);
        var sockets = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            AutomaticDecompression = DecompressionMethods.None,
            ConnectTimeout = s_patience,
            EnableMultipleHttp2Connections = true,
            MaxConnectionsPerServer = 64,
            MaxResponseHeadersLength = 16,
            MaxResponseDrainSize = 4_096,
            PooledConnectionLifetime = TimeSpan.FromMinutes(10),
            ConnectCallback = (context, cancellationToken) =>
                connector.ConnectAsync(context.DnsEndPoint, cancellationToken),
            SslOptions = { CertificateChainPolicy = trust },
        };
        _http = new HttpClient(new RequestHandler(this, sockets)) { Timeout = Timeout.InfiniteTimeSpan };
        _client = new PushServiceClient(_http) { AutoRetryAfter = false };
    }

    /// <summary>The origin of an endpoint, as its service reads it: without a user, without the scheme's own port, in ASCII (RFC 6454, section 6.2).</summary>
    public static string OriginOf(Uri endpoint)
    {
        var host = endpoint.HostNameType is UriHostNameType.IPv6 ? endpoint.Host : endpoint.IdnHost;
        return endpoint.IsDefaultPort ? $"{endpoint.Scheme}://{host}" : $"{endpoint.Scheme}://{host}:{endpoint.Port}";
    }

    public async Task<PushAnswer> SendAsync(PushMessage message, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!_rules.IsAllowed(message.Endpoint.OriginalString, out var endpoint, out _))
        {
            return None(PushAnswerKind.Forbidden, "the settings do not allow the endpoint");
        }

        if (message.Payload.Length > MaxPayload)
        {
            return None(PushAnswerKind.Wrong, "the message is too long");
        }

        if (message.Auth.Length != 16 || !EcPoints.IsPoint(message.P256dh))
        {
            return None(PushAnswerKind.Wrong, "the device's keys are none");
        }

        _authentication ??= await AuthenticationAsync(cancellationToken);
        var subscription = new Lib.Net.Http.WebPush.PushSubscription { Endpoint = endpoint.AbsoluteUri };
        subscription.SetKey(PushEncryptionKeyName.P256DH, Base64Url.EncodeToString(message.P256dh));
        subscription.SetKey(PushEncryptionKeyName.Auth, Base64Url.EncodeToString(message.Auth));
        using var late = new CancellationTokenSource(s_patience, _time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            await _client.RequestPushMessageDeliveryAsync(
                subscription,
                ToLibrary(message),
                _authentication,
                VapidAuthenticationScheme.Vapid,
                limit.Token
            );
            return s_accepted;
        }
        catch (PushServiceClientException answer)
        {
            return Judge((int)answer.StatusCode, answer.Headers?.RetryAfter, OriginOf(endpoint));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return None(
                PushAnswerKind.Retry,
                late.IsCancellationRequested ? "no answer within 10 seconds" : "no connection within 5 seconds"
            );
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or AuthenticationException)
        {
            return None(
                PushAnswerKind.Retry,
                (failure as HttpRequestException)?.HttpRequestError.ToString() ?? failure.GetType().Name
            );
        }
    }

    public void Dispose()
    {
        _http.Dispose();
        _authentication?.Dispose();
    }

    private static PushAnswer None(PushAnswerKind kind, string detail) => new(kind, Status: 0, Detail: detail);

    private static Lib.Net.Http.WebPush.PushMessage ToLibrary(PushMessage message) =>
        new(new ReadOnlyMemoryContent(message.Payload))
        {
            TimeToLive = message.TtlSeconds,
            Topic = message.Topic,
            Urgency = Enum.Parse<PushMessageUrgency>(Urgencies.Parse(message.Urgency ?? "normal").ToString()),
        };

    private async ValueTask<VapidAuthentication> AuthenticationAsync(CancellationToken cancellationToken)
    {
        var pair = await _keys.GetAsync(cancellationToken);
        return new VapidAuthentication(pair.PublicKey, pair.PrivateKey)
        {
            Subject = new Uri(_settings.Subject ?? VapidSubject.None).AbsoluteUri,
            TokenCache = _tokens,
        };
    }

    private PushAnswer Judge(int status, RetryConditionHeaderValue? retryAfter, string origin)
    {
        if (status is 401 or 403)
        {
            _tokens.Forget(origin);
        }

        return status switch
        {
            >= 200 and < 300 => s_accepted,
            404 or 410 => new(PushAnswerKind.Gone, status),
            401 or 403 => new(PushAnswerKind.Refused, status),
            408 or 425 or 429 or >= 500 => new(PushAnswerKind.Retry, status, WaitOf(retryAfter)),
            _ => new(
                PushAnswerKind.Wrong,
                status,
                Detail: status is >= 300 and < 400 ? "a redirect is not followed" : null
            ),
        };
    }

    private TimeSpan? WaitOf(RetryConditionHeaderValue? asked)
    {
        var wait = asked?.Delta ?? (asked?.Date - _time.GetUtcNow());
        return wait is not { } known ? null
            : known < TimeSpan.Zero ? TimeSpan.Zero
            : known > LongestWait ? LongestWait
            : known;
    }

    /// <summary>What the library leaves out: the port in the token, HTTP/2, and not to read what an answer says.</summary>
    private sealed class RequestHandler(PushSender sender, HttpMessageHandler next) : DelegatingHandler(next)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var endpoint = request.RequestUri!;
            request.Headers.Authorization = new AuthenticationHeaderValue(
                "vapid",
                sender._authentication!.GetVapidSchemeAuthenticationHeaderValueParameter(OriginOf(endpoint))
            );
            // over TLS both agree on it; in clear text nothing is agreed on
            request.Version = HttpVersion.Version20;
            request.VersionPolicy =
                sender._settings.Http2Cleartext && endpoint.Scheme == Uri.UriSchemeHttp
                    ? HttpVersionPolicy.RequestVersionExact
                    : HttpVersionPolicy.RequestVersionOrLower;
            var response = await base.SendAsync(request, cancellationToken);
            response.Content.Dispose();
            response.Content = new ByteArrayContent([]);
            return response;
        }
    }
}

/// <summary>Tokens by which push services know us (RFC 8292): one for each service, used again until shortly before its end.</summary>
internal sealed class VapidTokenCache(TimeProvider time) : IVapidTokenCache
{
    private const int MaxOrigins = 1_000;
    private static readonly TimeSpan Renewal = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, (string Token, DateTimeOffset Expires)> _tokens = new(
        StringComparer.Ordinal
    );

    public string? Get(string audience) =>
        _tokens.TryGetValue(audience, out var known) && known.Expires - time.GetUtcNow() > Renewal ? known.Token : null;

    public void Put(string audience, DateTimeOffset expiration, string token)
    {
        if (_tokens.Count >= MaxOrigins)
        {
            _tokens.Clear();
        }

        _tokens[audience] = (token, expiration);
    }

    /// <summary>A service refuses our token: the next one is new.</summary>
    public void Forget(string audience) => _tokens.TryRemove(audience, out _);
}
