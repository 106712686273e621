using System.Net.WebSockets;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Bench.Cluster;

/// <summary>
/// Keeps reader pages connected during a chaos run, to measure how long each fault interrupts their live updates.
/// </summary>
internal sealed class ChaosPages : IAsyncDisposable
{
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_pushTimeout = TimeSpan.FromMinutes(1);

    private readonly CancellationTokenSource _stop = new();
    private readonly Task _listenLoops;

    private ChaosPages(TestCampaign venue, IReadOnlyList<ApiProcess> apis) =>
        _listenLoops = Task.WhenAll(venue.Readers.Select((reader, i) => Task.Run(() => ListenAsync(apis, reader, i))));

    /// <summary>Tracks how long each page goes without receiving a live update.</summary>
    public GapTracker UpdateGaps { get; } = new();

    /// <summary>Opens one page per reader, distributed round-robin over the API processes.</summary>
    public static ChaosPages Open(TestCampaign venue, IReadOnlyList<ApiProcess> apis) => new(venue, apis);

    /// <summary>Waits until every page has received a new live update.</summary>
    public async Task WaitForPushesAsync()
    {
        var now = TimeProvider.System.GetUtcNow();
        while (!UpdateGaps.HaveAllClientsSucceededSince(now))
        {
            if (TimeProvider.System.GetUtcNow() - now > s_pushTimeout)
            {
                throw new TimeoutException(
                    $"A page received no push for {s_pushTimeout.TotalSeconds} s: {UpdateGaps.GetAndResetLongestGap()}."
                );
            }

            await Task.Delay(s_retryInterval, TimeProvider.System);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _listenLoops;
        _stop.Dispose();
    }

    private async Task ListenAsync(IReadOnlyList<ApiProcess> apis, Guid reader, int number)
    {
        // When its API process is down, the page reconnects to the next one.
        for (var server = number; !_stop.IsCancellationRequested; server++)
        {
            try
            {
                await using var page = await HubClient.ConnectAsync(
                    new Uri(apis[server % apis.Count].BaseAddress, $"/hubs/readers?reader={reader}&protocol=2"),
                    _stop.Token
                );
                await foreach (var message in page.Events.ReadAllAsync(_stop.Token))
                {
                    if (message.Method == "Events")
                    {
                        UpdateGaps.RecordSuccess(reader);
                    }
                }
            }
            catch (Exception exception)
                when (exception
                        is OperationCanceledException
                            or WebSocketException
                            or IOException
                            or HubException
                            or HttpRequestException
                            or InvalidOperationException
                )
            {
                await Task.Delay(s_retryInterval, TimeProvider.System);
            }
        }
    }
}
