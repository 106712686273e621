using System.Net;
using System.Net.Security;
using System.Net.Sockets;

namespace Actors.Http;

/// <summary>
/// Applies <see cref="OutboundOptions"/> to outgoing connections. No other class may create an HTTP handler.
/// </summary>
/// <param name="getVariable">Reads an environment variable. If null, the environment is ignored.</param>
public sealed class OutboundConnections(
    OutboundOptions options,
    INetwork network,
    Func<string, string?>? getVariable = null
)
{
    /// <summary>Shorter than the clients' own timeouts, so that a silent proxy is reported as the cause.</summary>
    private static readonly TimeSpan s_proxyConnectTimeout = TimeSpan.FromSeconds(5);

    private readonly OutboundProxy _proxy = new(options, getVariable ?? (_ => null));

    /// <summary>Creates connections that use no proxy, whatever the environment says.</summary>
    public static OutboundConnections CreateDirect() => new(new(), new SocketNetwork());

    /// <summary>Creates connections that follow the settings and the environment of this process.</summary>
    public static OutboundConnections Create(OutboundOptions options) =>
        new(options, new SocketNetwork(), Environment.GetEnvironmentVariable);

    /// <summary>Returns the certificate callback for a TLS client, or null for the system's validation.</summary>
    /// <param name="ownAuthority">A PEM file that only this client trusts.</param>
    public RemoteCertificateValidationCallback? CreateCertificateValidator(string? ownAuthority = null) =>
        ServerCertificates.CreateValidator(options.Authority, ownAuthority);

    /// <summary>Creates a handler for a server that an administrator chose. It may have a private address.</summary>
    /// <param name="configure">Changes limits and defaults. By default, redirects and cookies are off.</param>
    public HttpMessageHandler CreateHandler(Action<SocketsHttpHandler>? configure = null) =>
        CreateGuardedHandler(_ => true, configure);

    /// <summary>Creates a handler for untrusted URLs, which refuses private addresses.</summary>
    /// <param name="isInternalHost">Returns whether a host may have a private address.</param>
    /// <param name="configure">Changes limits. It must not turn on redirects.</param>
    public HttpMessageHandler CreateGuardedHandler(
        Func<string, bool> isInternalHost,
        Action<SocketsHttpHandler>? configure = null
    )
    {
        var sockets = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            Proxy = _proxy,
            ConnectTimeout = TimeSpan.FromSeconds(15),
            MaxResponseDrainSize = 4_096,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            SslOptions = { RemoteCertificateValidationCallback = CreateCertificateValidator() },
            ConnectCallback = (context, cancellationToken) =>
                IsForProxy(context.InitialRequestMessage)
                    ? ConnectToProxyAsync(context.DnsEndPoint, cancellationToken)
                    : new GuardedConnector(network, isInternalHost(context.DnsEndPoint.Host)).ConnectAsync(
                        context.DnsEndPoint,
                        cancellationToken
                    ),
        };
        configure?.Invoke(sockets);
        return new ProxiedRequestHandler(_proxy, new ProxiedHostGuard(network), isInternalHost, sockets);
    }

    /// <summary>Decides by the request, not the address, so that a URL naming the proxy is still guarded.</summary>
    private bool IsForProxy(HttpRequestMessage request) =>
        request.Method == HttpMethod.Connect || !_proxy.IsBypassed(request.RequestUri!);

    private async ValueTask<Stream> ConnectToProxyAsync(DnsEndPoint proxy, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(s_proxyConnectTimeout);
        try
        {
            return await new GuardedConnector(network, allowPrivate: true).ConnectAsync(proxy, timeout.Token);
        }
        catch (Exception exception)
            when (exception is SocketException or HttpRequestException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            throw new HttpRequestException(HttpRequestError.ProxyTunnelError, "The proxy is unreachable.", exception);
        }
    }
}
