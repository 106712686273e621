using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Actors.Api.Https;

/// <summary>
/// A second Kestrel host, for one subnet of the local network. It passes HTTPS requests to the API's pipeline, and answers plain HTTP
/// itself, with only the certificate and its instructions.
/// </summary>
internal sealed class LocalNetworkListener : IAsyncDisposable
{
    /// <summary>How long requests may continue once the ports are closed. Kestrel then aborts them.</summary>
    private static readonly TimeSpan s_shutdownTimeout = TimeSpan.FromSeconds(1);

    private readonly WebApplication _host;
    private readonly RequestDelegate _api;
    private readonly MachineNamesSource _names;
    private ListenOptions? _secure;
    private ListenOptions? _plain;

    private LocalNetworkListener(IServiceProvider services, RequestDelegate api, IPNetwork subnet)
    {
        _api = api;
        _names = services.GetRequiredService<MachineNamesSource>();
        Subnet = subnet;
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

    public IPNetwork Subnet { get; }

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
    public static async Task<LocalNetworkListener> StartAsync(
        IServiceProvider services,
        RequestDelegate api,
        IPNetwork subnet
    )
    {
        var listener = new LocalNetworkListener(services, api, subnet);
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

    /// <summary>Returns whether a connection is from this machine, or has both its ends in the subnet.</summary>
    /// <remarks>
    /// A router may forward a port to this machine. The subnet of a later network may also lie inside the chosen one,
    /// so the machine must still be on exactly that subnet.
    /// </remarks>
    public static bool IsAllowed(IPNetwork subnet, MachineNamesSource names, IPAddress own, IPAddress peer) =>
        IPAddress.IsLoopback(peer) || (subnet.Contains(peer) && names().FindSubnet(own) == subnet);

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync(CancellationToken.None);
        await _host.DisposeAsync();
    }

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

    private ConnectionDelegate AcceptOnlySubnet(ConnectionDelegate next) =>
        connection =>
            connection is { LocalEndPoint: IPEndPoint own, RemoteEndPoint: IPEndPoint peer }
            && IsAllowed(Subnet, _names, own.Address, peer.Address)
                ? next(connection)
                : Task.CompletedTask;

    private void Listen(KestrelServerOptions kestrel, IServiceProvider services)
    {
        var port = services.GetRequiredService<HttpsOptions>().Port;
        var certificate = services.GetRequiredService<LocalCertificate>();
        var tls = new HttpsConnectionAdapterOptions { ServerCertificateSelector = (_, _) => certificate.Current };

        // Listen on every IPv4 interface, so that the ports stay open when the machine gets another address in the subnet.
        kestrel.Listen(IPAddress.Any, port, endpoint =>
        {
            _secure = endpoint;
            endpoint.Use(AcceptOnlySubnet);
            endpoint.UseHttps(tls);
        });
        kestrel.Listen(IPAddress.Any, GetHttpPort(port), endpoint =>
        {
            _plain = endpoint;
            endpoint.Use(AcceptOnlySubnet);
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
