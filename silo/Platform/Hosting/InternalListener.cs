using System.Net.Sockets;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Silo.Hosting;

/// <summary>
/// A minimal HTTP server for health probes and Prometheus, on a separate port. It bypasses the ASP.NET Core host, so
/// its requests are not logged, counted or traced.
/// </summary>
internal sealed class InternalListener(RequestDelegate handler) : IHttpApplication<HttpContext>
{
    /// <summary>Starts listening. Dispose the result to stop.</summary>
    /// <param name="setting">The name of the setting that configures the port, for the error message.</param>
    /// <exception cref="IOException">The port cannot be bound.</exception>
    public static async Task<IDisposable> StartAsync(
        IServiceProvider services,
        string setting,
        Action<KestrelServerOptions> listen,
        RequestDelegate handler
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
            await server.StartAsync(new InternalListener(handler), CancellationToken.None);
            return server;
        }
        catch (Exception exception) when (exception is IOException or SocketException)
        {
            // Omit the inner exception. Otherwise CommandRunner would find the socket error in it and wrongly tell the
            // operator to change --urls.
#pragma warning disable MA0054
            throw new IOException($"{exception.Message.TrimEnd('.')}: choose another {setting}.");
#pragma warning restore MA0054
        }
    }

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public Task ProcessRequestAsync(HttpContext context) => handler(context);

    public void DisposeContext(HttpContext context, Exception? exception) { }
}
