using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Actors.TestKit;

/// <summary>
/// A fake push service over real HTTP (RFC 8030). It validates the headers and the VAPID token (RFC 8292) and decrypts
/// each message. A test can override the response with any status, Retry-After, a delay, a redirect or a hang.
/// </summary>
public sealed class PushServiceDouble : IAsyncDisposable
{
    /// <summary>The host name in the TLS certificate, which also covers 127.0.0.1.</summary>
    public const string Host = "push.example.test";

    private const string ServerAuthenticationOid = "1.3.6.1.5.5.7.3.1";

    private readonly ConcurrentDictionary<string, PushDevice> _devices = new(StringComparer.Ordinal);
    private readonly Channel<PushedMessage> _acceptedMessages = Channel.CreateUnbounded<PushedMessage>();
    private readonly PushTransport _transport;
    private readonly TimeProvider _time;
    private WebApplication? _app;
    private int _requestCount;

    private PushServiceDouble(PushTransport transport, TimeProvider time)
    {
        _transport = transport;
        _time = time;
        Certificate = transport is PushTransport.Tls ? CreateCertificate() : null;
    }

    /// <summary>The port on 127.0.0.1.</summary>
    public int Port { get; } = LoopbackPorts.Allocate();

    /// <summary>The self-signed certificate, or null without TLS.</summary>
    public X509Certificate2? Certificate { get; }

    /// <summary>The address in the endpoints of new subscriptions without TLS. Set it if senders use a relay.</summary>
    public IPAddress CleartextAddress { get; set; } = IPAddress.Loopback;

    /// <summary>The origin, which VAPID tokens must have as their <c>aud</c> claim.</summary>
    public string Origin => Certificate is null ? $"http://{CleartextAddress}:{Port}" : $"https://{Host}:{Port}";

    /// <summary>
    /// An optional handler that sets the response. Its first argument is the subscription's URL path. Without a
    /// handler, the service returns 201.
    /// </summary>
    public Func<string, HttpResponse, Task>? OnRequest { get; set; }

    /// <summary>The number of requests received so far.</summary>
    public int RequestCount => _requestCount;

    /// <summary>The reasons why invalid requests were rejected.</summary>
    public ConcurrentQueue<string> RejectionReasons { get; } = new();

    /// <summary>Creates and starts a push service.</summary>
    /// <param name="transport">The protocol to serve.</param>
    /// <param name="time">The clock for checking token expiry.</param>
    public static async Task<PushServiceDouble> StartAsync(
        PushTransport transport = PushTransport.CleartextHttp1,
        TimeProvider? time = null
    )
    {
        var service = new PushServiceDouble(transport, time ?? TimeProvider.System);
        await service.StartAgainAsync();
        return service;
    }

    /// <summary>Starts the service on the same port, keeping its subscriptions.</summary>
    public async Task StartAgainAsync()
    {
        _app = LoopbackServer.Create(Port, ConfigureListener);
        _app.MapPost("/push/{id}", HandlePushAsync);
        await _app.StartAsync();
    }

    /// <summary>Stops the service abruptly, as in a crash.</summary>
    public async Task KillAsync()
    {
        if (_app is { } app)
        {
            _app = null;
            using var now = new CancellationTokenSource(TimeSpan.Zero);
            await app.StopAsync(now.Token);
            await app.DisposeAsync();
        }
    }

    /// <summary>Creates a browser subscription.</summary>
    public PushDevice Subscribe()
    {
        var id = Guid.NewGuid().ToString("n");
        var device = new PushDevice(new Uri($"{Origin}/push/{id}"));
        _devices[$"/push/{id}"] = device;
        return device;
    }

    /// <summary>Removes a subscription, so that later pushes to it get status 410.</summary>
    public void Unsubscribe(PushDevice device) => _devices.TryRemove(device.Endpoint.AbsolutePath, out _);

    /// <summary>Waits for the next accepted message.</summary>
    public ValueTask<PushedMessage> WaitForNextMessageAsync(CancellationToken cancellationToken) =>
        _acceptedMessages.Reader.ReadAsync(cancellationToken);

    /// <summary>Whether there is an accepted message that <see cref="WaitForNextMessageAsync"/> has not returned yet.</summary>
    public bool HasUnreadMessages => _acceptedMessages.Reader.Count > 0;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        foreach (var device in _devices.Values)
        {
            device.Dispose();
        }

        Certificate?.Dispose();
    }

    private static X509Certificate2 CreateCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Host}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(
                certificateAuthority: true,
                hasPathLengthConstraint: false,
                0,
                critical: true
            )
        );
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(Host);
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new Oid(ServerAuthenticationOid)], critical: false)
        );
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        // Export and reload the certificate, because TLS on Windows cannot use an ephemeral key.
        return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
    }

    private void ConfigureListener(ListenOptions listen)
    {
        listen.Protocols = _transport switch
        {
            PushTransport.CleartextHttp1 => HttpProtocols.Http1,
            PushTransport.CleartextHttp2 => HttpProtocols.Http2,
            _ => HttpProtocols.Http1AndHttp2,
        };
        if (Certificate is { } certificate)
        {
            listen.UseHttps(certificate);
        }
    }

    private async Task HandlePushAsync(HttpContext http)
    {
        Interlocked.Increment(ref _requestCount);
        using var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body);
        var path = http.Request.Path.Value!;
        if (!_devices.TryGetValue(path, out var device))
        {
            http.Response.StatusCode = StatusCodes.Status410Gone;
            return;
        }

        var headers = http.Request.Headers.ToDictionary(
            header => header.Key.ToLowerInvariant(),
            header => header.Value.ToString(),
            StringComparer.Ordinal
        );
        if (FindRequestProblem(headers, body.Length) is { } problem)
        {
            RejectionReasons.Enqueue(problem);
            http.Response.StatusCode = StatusCodes.Status400BadRequest;
            return;
        }

        var text = device.Decrypt(body.ToArray());
        http.Response.StatusCode = StatusCodes.Status201Created;
        if (OnRequest is { } onRequest)
        {
            await onRequest(path, http.Response);
        }

        if (http.Response.StatusCode == StatusCodes.Status201Created)
        {
            _acceptedMessages.Writer.TryWrite(
                new PushedMessage(path, headers, text, http.Response.StatusCode)
                {
                    Body = body.ToArray(),
                    Protocol = http.Request.Protocol,
                }
            );
        }
    }

    private string? FindRequestProblem(Dictionary<string, string> headers, long length)
    {
        if (length > 4_096)
        {
            return "longer than 4,096 bytes";
        }

        if (!headers.TryGetValue("ttl", out var ttl) || !int.TryParse(ttl, out var seconds) || seconds < 0)
        {
            return "no TTL";
        }

        if (headers.GetValueOrDefault("content-encoding") != "aes128gcm")
        {
            return "not aes128gcm";
        }

        if (
            headers.TryGetValue("topic", out var topic)
            && (
                topic.Length is 0 or > 32
                || topic.Any(character => !char.IsAsciiLetterOrDigit(character) && character is not ('-' or '_'))
            )
        )
        {
            return $"topic {topic}";
        }

        if (
            headers.TryGetValue("urgency", out var urgency)
            && urgency is not ("very-low" or "low" or "normal" or "high")
        )
        {
            return $"urgency {urgency}";
        }

        var proof = VapidHeader.ParseAndValidate(headers.GetValueOrDefault("authorization"), Origin, _time.GetUtcNow());
        return proof.Problem
            ?? (proof.Subject?.StartsWith("mailto:", StringComparison.Ordinal) == true ? null : $"sub {proof.Subject}");
    }
}
