using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.TestKit;

/// <summary>
/// Creates minimal Kestrel hosts for fake servers. Unlike the default host, they read no settings and watch no files.
/// </summary>
public static class LoopbackServer
{
    /// <param name="port">
    /// The port, or 0 for any free port. After startup, <see cref="WebApplication.Urls"/> holds the address.
    /// </param>
    public static WebApplication Create(int port = 0, Action<ListenOptions>? configure = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddRouting();
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
            {
                // Disable the minimum data rates, which would abort connections on a busy machine.
                kestrel.Limits.MinRequestBodyDataRate = null;
                kestrel.Limits.MinResponseDataRate = null;
                kestrel.Listen(IPAddress.Loopback, port, listen => configure?.Invoke(listen));
            });
        return builder.Build();
    }
}
