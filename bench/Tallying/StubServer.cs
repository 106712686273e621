using System.Net.Sockets;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Bench.Tallying;

/// <summary>
/// A stub of the API in a separate ASP.NET Core process. It stores nothing, and serves as the latency baseline.
/// </summary>
internal sealed class StubServer : IAsyncDisposable
{
    /// <summary>The command-line argument that makes the benchmark program run as this stub.</summary>
    public const string StubModeArgument = "bare";

    private static readonly TimeSpan s_broadcastInterval = TimeSpan.FromMilliseconds(10);

    private StubServer(Process process, Uri address) => (Process, Address) = (process, address);

    public Process Process { get; }

    public Uri Address { get; }

    /// <summary>Starts the process.</summary>
    public static async Task<StubServer> StartAsync()
    {
        var address = new UriBuilder("http", "127.0.0.1", LoopbackPorts.Allocate()).Uri;
        var start = new ProcessStartInfo("dotnet") { RedirectStandardOutput = true, UseShellExecute = false };
        foreach (
            var argument in (string[])
                [typeof(StubServer).Assembly.Location, "tally-push", StubModeArgument, address.ToString()]
        )
        {
            start.ArgumentList.Add(argument);
        }

        var process = Process.Start(start)!;
        while (await process.StandardOutput.ReadLineAsync() is { } line and not "ready")
        {
            Trace.WriteLine(line);
        }

        return new(process, address);
    }

    /// <summary>Serves requests until the process is killed.</summary>
    public static async Task ServeAsync(string address)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddSignalR();
        builder.Services.AddSingleton(Channel.CreateUnbounded<JsonElement>());
        await using var app = builder.Build();
        app.UseWebSockets();
        app.MapHub<StubScanHub>("/hubs/readers");
        app.MapPost("/bytes/{count:int}", (int count, HttpContext http) =>
            http.Response.WriteAsync($"\"{new string('x', count - 2)}\"")
        );
        app.Urls.Add(address);
        await app.StartAsync();
        Console.WriteLine("ready");
        await BroadcastAsync(
            app.Services.GetRequiredService<Channel<JsonElement>>().Reader,
            app.Services.GetRequiredService<IHubContext<StubScanHub>>()
        );
    }

    public async ValueTask DisposeAsync()
    {
        Process.Kill();
        await Process.WaitForExitAsync();
        Process.Dispose();
    }

    /// <summary>Broadcasts events with the same shape and batching interval as the real API.</summary>
    private static async Task BroadcastAsync(ChannelReader<JsonElement> scans, IHubContext<StubScanHub> hub)
    {
        var batch = new List<object>();
        while (await scans.WaitToReadAsync())
        {
            while (scans.TryRead(out var scan))
            {
                batch.Add(
                    new
                    {
                        certificate = scan.GetProperty("certificate"),
                        @event = scan.GetProperty("event"),
                        reader = Guid.Empty,
                        reader_name = "Door 1",
                        timestamp = scan.GetProperty("timestamp"),
                        type = "seen",
                        outcome = "duplicate",
                    }
                );
            }

            await hub.Clients.All.SendAsync(
                "Events",
                new
                {
                    after = "phoeceurj71",
                    cursor = "phoeceurj72",
                    more = false,
                    events = batch,
                    outcomes = new { },
                }
            );
            batch.Clear();
            await Task.Delay(s_broadcastInterval, TimeProvider.System);
        }
    }
}
