using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Actors.Browser.Tests.Notifications;

/// <summary>
/// A test website that uses Actors notifications from another origin, as in docs/how-to/notifications-api.md. Its
/// service worker imports the Actors service worker. Its content security policy allows only itself and the API.
/// </summary>
internal sealed class PortalSite : IAsyncDisposable
{
    private readonly int _port = LoopbackPorts.Allocate();
    private WebApplication? _app;

    public string Origin => $"http://localhost:{_port}";

    /// <summary>Starts the site.</summary>
    /// <param name="server">The origin of the API.</param>
    /// <param name="token">A token for the user who is signed in to the portal.</param>
    public async Task StartAsync(string server, string token)
    {
        var builder = WebApplication.CreateSlimBuilder(["--Logging:LogLevel:Default=None"]);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, _port));
        _app = builder.Build();
        _app.MapGet("/", http => RespondAsync(
                http,
                server,
                "text/html",
                """
                <!doctype html><title>My portal</title><script type="module" src="/page.js"></script>
                <button id="on">Notify me</button> <button id="off">Leave me alone</button> <output id="state"></output>
                """
            ));
        _app.MapGet("/page.js", http => RespondAsync(
                http,
                server,
                "text/javascript",
                $$"""
                import { state, subscribe, update, unsubscribe } from '{{server}}/push/client.js';
                const options = { base: '{{server}}', token: '{{token}}' };
                const show = async (act) => {
                  try { await act(); document.querySelector('#state').textContent = await state(); }
                  catch (error) { document.querySelector('#state').textContent = `${error.code} ${error.message}`; }
                };
                await navigator.serviceWorker.register('/worker.js');
                document.querySelector('#on').onclick = () => show(() => subscribe(options));
                document.querySelector('#off').onclick = () => show(() => unsubscribe());
                await show(() => update(options));
                """
            ));
        _app.MapGet("/worker.js", http => RespondAsync(
                http,
                server,
                "text/javascript",
                $$"""
                self.addEventListener('message', (event) => event.source.postMessage('the portal\'s own'));
                importScripts('{{server}}/push/sw.js');
                """
            ));
        await _app.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is { } app)
        {
            using var now = new CancellationTokenSource(TimeSpan.Zero);
            await app.StopAsync(now.Token);
            await app.DisposeAsync();
        }
    }

    private static Task RespondAsync(HttpContext http, string server, string type, string text)
    {
        http.Response.ContentType = type + "; charset=utf-8";
        http.Response.Headers.ContentSecurityPolicy =
            $"default-src 'none'; script-src 'self' {server}; connect-src {server}; "
            + $"worker-src 'self'; img-src {server}";
        return http.Response.WriteAsync(text);
    }
}
