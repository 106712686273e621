using System.Net.Sockets;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Silo.Hosting;

/// <summary>HTTP for probes and Prometheus on a port of its own. It has no host, so its requests are not logged, counted or traced.</summary>
internal sealed class InternalListener(RequestDelegate answer) : IHttpApplication<HttpContext>
{
    /// <summary>Answers until the result is disposed.</summary>
    /// <param name="setting">The one that names the port.</param>
    /// <exception cref="IOException">The port cannot be had.</exception>
    public static async Task<IDisposable> StartAsync(
        IServiceProvider services,
        string setting,
        Action<KestrelServerOptions> listen,
        RequestDelegate answer
    )
    {
        var options = new KestrelServerOptions
        {
            AddServerHeader = false,
            ApplicationServices = services,
            Limits =
            {
                MaxConcurrentConnections = 100,
                MaxRequestBodySize = 0,
                KeepAliveTimeout = TimeSpan.FromSeconds(5),
                RequestHeadersTimeout = TimeSpan.FromSeconds(5),
            },
        };
        listen(options);
        var sockets = new SocketTransportFactory(
            Options.Create(new SocketTransportOptions()),
            NullLoggerFactory.Instance
        );
        var server = new KestrelServer(Options.Create(options), sockets, NullLoggerFactory.Instance);
        try
        {
            await server.StartAsync(new InternalListener(answer), CancellationToken.None);
            return server;
        }
        catch (Exception failure) when (failure is IOException or SocketException)
        {
            // without its cause, from which the api would conclude that --urls is wrong
#pragma warning disable MA0054
            throw new IOException($"{failure.Message.TrimEnd('.')}: choose another {setting}.");
#pragma warning restore MA0054
        }
    }

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public Task ProcessRequestAsync(HttpContext context) => answer(context);

    public void DisposeContext(HttpContext context, Exception? exception) { }
}
