using Actors.Silo.Hosting;

namespace Actors.Tallying.Tests.Api;

public sealed class ScanRouterTests : IAsyncLifetime
{
    private readonly GatewayFilter _gateways = new();
    private readonly SiloLossMonitor _silos = new();
    private TallyWorld _world = null!;
    private ScanRouter _router = null!;
    private Guid _reader;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _world = await TallyWorld.StartOnTwoSilosAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(_gateways)
        );
        _silos.UpdateGateways((await _world.Cluster.Grains.GetSilosAsync()).Select(silo => silo.ToGatewayUri()));
        _router = new ScanRouter(_world.Cluster.Grains, _silos);
        _reader = await _world.CreateReaderAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _router.Dispose();
        _silos.Dispose();
        await _world.DisposeAsync();
    }

    [Fact]
    public async Task Sync_WhenTheReaderMoves_FollowsIt()
    {
        var grains = _world.Cluster.Grains;
        var reader = _world.GetReaderGrain(_reader);
        foreach (var silo in await grains.GetSilosAsync())
        {
            // A scan during the migration could activate the reader on its former silo again.
            await reader.MoveToAsync(silo);
            await Poll.UntilAsync(async () => silo.Equals(await grains.FindSiloAsync(reader)), Cancellation);

            await SyncUntilAsync(() => silo.Equals(_gateways.LastSilo));
        }
    }

    [Fact]
    public async Task Sync_AfterADirectCallFailed_MakesOrdinaryCalls()
    {
        await SyncUntilAsync(() => _gateways.LastSilo is not null);
        _gateways.IsFailing = true;

        await Assert.ThrowsAsync<SiloUnavailableException>(SyncAsync);

        await SyncAsync();
        await SyncAsync();
    }

    private async Task SyncAsync()
    {
        var command = new SyncScans([_world.CreateScan(Guid.NewGuid())], ReaderNow: null);
        var outcome = await _router.SyncAsync(_reader, command, Cancellation);
        Assert.True(Assert.Single(outcome.Results).IsConfirmed);
    }

    private Task SyncUntilAsync(Func<bool> condition) =>
        _world.Cluster.AdvanceUntilAsync(
            async () =>
            {
                await SyncAsync();
                return condition();
            },
            TimeSpan.Zero,
            Cancellation
        );

    private sealed class GatewayFilter : IIncomingGrainCallFilter
    {
        /// <summary>The silo whose gateway last received scans.</summary>
        public SiloAddress? LastSilo { get; private set; }

        public bool IsFailing { get; set; }

        public Task Invoke(IIncomingGrainCallContext context)
        {
            if (context.Grain is not ScanGateway gateway)
            {
                return context.Invoke();
            }

            if (context.MethodName is nameof(IScanGateway.SyncAsync))
            {
                LastSilo = gateway.Silo;
            }

            return IsFailing ? throw new SiloUnavailableException() : context.Invoke();
        }
    }
}
