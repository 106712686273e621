using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Actors.Api.Https;

/// <summary>
/// A second Kestrel host, for the local network. It passes HTTPS requests to the API's pipeline, and answers plain HTTP
/// itself, with only the certificate and its instructions (ADR 185).
/// </summary>
internal sealed class LocalNetworkListener : IAsyncDisposable
{
    /// <summary>How long requests may continue once the ports are closed. Kestrel then aborts them.</summary>
    private static readonly TimeSpan s_shutdownTimeout = TimeSpan.FromSeconds(1);

    private readonly WebApplication _host;
    private readonly RequestDelegate _api;
    private ListenOptions? _secure;
    private ListenOptions? _plain;

    private LocalNetworkListener(IServiceProvider services, RequestDelegate api)
    {
        _api = api;
        var builder = WebApplication.CreateEmptyBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => Listen(kestrel, services));
        builder.Services.AddConnectionLimits(services.GetRequiredService<LimitsOptions>());
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = s_shutdownTimeout);
        builder.Services.AddSingleton<IHostLifetime, OwnedLifetime>();
        builder.Services.AddSingleton(services.GetRequiredService<ILoggerFactory>());

        // With the API's factory, each request resolves its services from the API's container.
        builder.Services.AddSingleton(services.GetRequiredService<IHttpContextFactory>());
        _host = builder.Build();
        _host.UseWhen(http => !http.Request.IsHttps, plain => plain.UseSecurityHeaders());
        _host.Run(ServeAsync);
    }

    public int HttpsPort => _secure!.IPEndPoint!.Port;

    public int HttpPort => _plain!.IPEndPoint!.Port;

    /// <summary>Returns the port for plain HTTP. The console's own port is taken, if only on loopback.</summary>
    public static int GetHttpPort(int httpsPort) =>
        httpsPort switch
        {
            0 => 0,
            IPEndPoint.MaxPort => httpsPort - 1,
            _ => httpsPort + 1,
        };

    /// <summary>Opens both ports. If that fails, neither stays open.</summary>
    public static async Task<LocalNetworkListener> StartAsync(IServiceProvider services, RequestDelegate api)
    {
        var listener = new LocalNetworkListener(services, api);
        try
        {
            await listener._host.StartAsync(CancellationToken.None);
            return listener;
        }
        catch
        {
            await listener._host.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns whether a connection stays within a private network.</summary>
    /// <remarks>
    /// A router may forward a port to this machine. The machine may also have a public address, which a provider's other
    /// customers reach from their private ones.
    /// </remarks>
    public static bool IsPrivate(EndPoint? local, EndPoint? peer) =>
        local is IPEndPoint own
        && peer is IPEndPoint other
        && !NameConstraints.IsPublic(own.Address)
        && !NameConstraints.IsPublic(other.Address);

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync(CancellationToken.None);
        await _host.DisposeAsync();
    }

    private static ConnectionDelegate AcceptOnlyPrivatePeers(ConnectionDelegate next) =>
        connection =>
            IsPrivate(connection.LocalEndPoint, connection.RemoteEndPoint) ? next(connection) : Task.CompletedTask;

    private static Task ServeCertificateAsync(HttpContext http)
    {
        var certificate = http.RequestServices.GetRequiredService<LocalCertificate>();
        var result = (http.Request.Method, http.Request.Path.Value) switch
        {
            ("GET" or "HEAD", TrustEndpoints.PagePath) => TrustEndpoints.GetPage(http, certificate),
            ("GET" or "HEAD", TrustEndpoints.CertificatePath) => TrustEndpoints.GetCertificate(certificate),
            _ => Results.NotFound(),
        };
        return result.ExecuteAsync(http);
    }

    private void Listen(KestrelServerOptions kestrel, IServiceProvider services)
    {
        var port = services.GetRequiredService<HttpsOptions>().Port;
        var certificate = services.GetRequiredService<LocalCertificate>();
        var tls = new HttpsConnectionAdapterOptions { ServerCertificateSelector = (_, _) => certificate.Current };

        // Listen on every IPv4 interface, so that the ports stay open when the machine gets another address.
        kestrel.Listen(IPAddress.Any, port, endpoint =>
        {
            _secure = endpoint;
            endpoint.Use(AcceptOnlyPrivatePeers);
            endpoint.UseHttps(tls);
        });
        kestrel.Listen(IPAddress.Any, GetHttpPort(port), endpoint =>
        {
            _plain = endpoint;
            endpoint.Use(AcceptOnlyPrivatePeers);
        });
    }

    private Task ServeAsync(HttpContext http)
    {
        // Links start with the Host header, so a peer must neither choose it nor pass for localhost.
        var host = http.Request.Host;
        var defaultPort = http.Request.IsHttps ? 443 : 80;
        if (
            host.Host != http.Connection.LocalIpAddress?.ToString()
            || (host.Port ?? defaultPort) != http.Connection.LocalPort
        )
        {
            return Results.StatusCode(StatusCodes.Status421MisdirectedRequest).ExecuteAsync(http);
        }

        if (!http.Request.IsHttps)
        {
            return ServeCertificateAsync(http);
        }

        return http.Request.Path.StartsWithSegments(AccountLinks.SetupPath, StringComparison.OrdinalIgnoreCase)
            ? Results.NotFound().ExecuteAsync(http)
            : _api(http);
    }

    /// <summary>Replaces the default lifetime, which would handle Ctrl+C and SIGTERM beside the API's host.</summary>
    private sealed class OwnedLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
