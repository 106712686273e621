using Actors.Silo.Hosting;
using Microsoft.Extensions.Caching.Memory;

namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Sends a reader's scans straight to the silo that answered its previous batch. An ordinary grain call enters
/// the cluster at any silo, which has to deserialise and forward both the request and the response.
/// </summary>
internal sealed class ScanRouter : IDisposable
{
    private static readonly MemoryCacheEntryOptions s_readerEntry = new() { Size = 1 };

    /// <summary>After this time, a silo is pinged again, even if it did not respond.</summary>
    private static readonly TimeSpan s_routeLifetime = TimeSpan.FromSeconds(30);

    private readonly MemoryCache _gatewayByReader = new(new MemoryCacheOptions { SizeLimit = 100_000 });
    private readonly MemoryCache _routeByGateway = new(new MemoryCacheOptions { Clock = SteadyClock.Instance });
    private readonly IGrainFactory _grains;
    private readonly SiloLossMonitor _silos;

    public ScanRouter(IGrainFactory grains, SiloLossMonitor silos)
    {
        _grains = grains;
        _silos = silos;
        silos.OnSilosChanged(_routeByGateway.Clear);
    }

    /// <summary>Calls <see cref="IReaderGrain.SyncAsync"/> once. After a failure, the next call is an ordinary one.</summary>
    public Task<SyncOutcome> SyncAsync(Guid reader, SyncScans command, CancellationToken cancellationToken) =>
        _silos.SiloCount > 1
            ? RouteAsync(reader, command, cancellationToken)
            : _grains.GetReaderGrain(reader).SyncAsync(command, cancellationToken);

    public void Dispose()
    {
        _gatewayByReader.Dispose();
        _routeByGateway.Dispose();
    }

    private async Task<SyncOutcome> RouteAsync(Guid reader, SyncScans command, CancellationToken cancellationToken)
    {
        var known = _gatewayByReader.Get<string>(reader);
        var outcome =
            known is not null && _routeByGateway.Get<Route>(known) is { Ping.IsCompletedSuccessfully: true } route
                ? await SendDirectlyAsync(route.Gateway, reader, command, cancellationToken)
                : await _grains.GetReaderGrain(reader).SyncAsync(command, cancellationToken);
        if (outcome.Gateway is { } current)
        {
            EnsureRoute(current);
            if (current != known)
            {
                _gatewayByReader.Set(reader, current, s_readerEntry);
            }
        }

        return outcome;
    }

    private async Task<SyncOutcome> SendDirectlyAsync(
        IScanGateway gateway,
        Guid reader,
        SyncScans command,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await gateway.SyncAsync(reader, command, cancellationToken).WaitAsync(cancellationToken);
        }
        catch
        {
            _routeByGateway.Remove(gateway.GetGrainId().ToString());
            throw;
        }
    }

    /// <summary>Tests a route in the background, because this process may reach that silo only through the others.</summary>
    private void EnsureRoute(string id)
    {
        if (!_routeByGateway.TryGetValue(id, out _))
        {
            var gateway = _grains.GetGrain<IScanGateway>(GrainId.Parse(id));
            var ping = gateway.PingAsync();
            ping.Ignore();
            _routeByGateway.Set(id, new Route(gateway, ping), s_routeLifetime);
        }
    }

    private sealed record Route(IScanGateway Gateway, Task Ping);
}
