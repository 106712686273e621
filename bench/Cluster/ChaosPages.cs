using System.Net.WebSockets;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Bench.Cluster;

/// <summary>Connected pages, which are told what the doors scan: how long they hear nothing when something breaks.</summary>
internal sealed class ChaosPages : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly CancellationTokenSource _enough = new();
    private readonly Task _running;

    private ChaosPages(Venue venue, IReadOnlyList<ApiProcess> apis) =>
        _running = Task.WhenAll(venue.Readers.Select((reader, i) => Task.Run(() => ListenAsync(apis, reader, i))));

    /// <summary>How long each page goes between two pushes of events.</summary>
    public Gaps Gaps { get; } = new();

    /// <summary>One page for each reader, on the servers in turn.</summary>
    public static ChaosPages Open(Venue venue, IReadOnlyList<ApiProcess> apis) => new(venue, apis);

    /// <summary>Ends when every page was told something from now on.</summary>
    public async Task UntilToldAsync()
    {
        var now = TimeProvider.System.GetUtcNow();
        while (!Gaps.AllServedSince(now))
        {
            if (TimeProvider.System.GetUtcNow() - now > Patience)
            {
                throw new TimeoutException(
                    $"A page was told nothing for {Patience.TotalSeconds} s: {Gaps.TakeLongest()}."
                );
            }

            await Task.Delay(Pause, TimeProvider.System);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _enough.CancelAsync();
        await _running;
        _enough.Dispose();
    }

    private async Task ListenAsync(IReadOnlyList<ApiProcess> apis, Guid reader, int number)
    {
        // a page whose server is gone dials the next one
        for (var server = number; !_enough.IsCancellationRequested; server++)
        {
            try
            {
                await using var page = await HubClient.ConnectAsync(
                    new Uri(apis[server % apis.Count].BaseAddress, $"/hubs/readers?reader={reader}"),
                    _enough.Token
                );
                await foreach (var told in page.Events.ReadAllAsync(_enough.Token))
                {
                    if (told.Method == "Events")
                    {
                        Gaps.Served(reader);
                    }
                }
            }
            catch (Exception failure)
                when (failure
                        is OperationCanceledException
                            or WebSocketException
                            or IOException
                            or HubException
                            or HttpRequestException
                            or InvalidOperationException
                )
            {
                await Task.Delay(Pause, TimeProvider.System);
            }
        }
    }
}
