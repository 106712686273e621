using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.TestKit;

/// <summary>Kestrel for test doubles. Unlike the default host, it reads no settings and watches no files.</summary>
public static class LoopbackServer
{
    /// <param name="port">0 for any free port. <see cref="WebApplication.Urls"/> has the address after startup.</param>
    public static WebApplication Create(int port = 0, Action<ListenOptions>? configure = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddRouting();
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
            {
                // On a busy machine these limits would abort connections.
                kestrel.Limits.MinRequestBodyDataRate = null;
                kestrel.Limits.MinResponseDataRate = null;
                kestrel.Listen(IPAddress.Loopback, port, listen => configure?.Invoke(listen));
            });
        return builder.Build();
    }
}
