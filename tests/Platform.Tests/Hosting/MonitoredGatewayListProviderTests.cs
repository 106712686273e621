using System.Reflection;
using Actors.Silo.Hosting;
using Orleans.Messaging;

namespace Actors.Platform.Tests.Hosting;

public sealed class MonitoredGatewayListProviderTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly SiloLossMonitor _losses = new();
    private readonly CountingList _list = new();
    private readonly MonitoredGatewayListProvider _provider;

    public MonitoredGatewayListProviderTests()
    {
        _provider = new(_list, _losses, copy: null, _time);
        _losses.NotifyGatewayCountChanged(2, previousNumberOfGateways: 0, connectionRecovered: true);
    }

    [Fact]
    public async Task GetGateways_WhileIdle_ReadsEveryFiveSeconds() =>
        Assert.Equal(2, await CountReadsInTenSecondsAsync());

    [Fact]
    public async Task GetGateways_WhileACallIsPending_ReadsEverySecond()
    {
        var response = new TaskCompletionSource();
        var context = DispatchProxy.Create<IOutgoingGrainCallContext, SiloLossMonitorTests.PendingCall>();
        ((SiloLossMonitorTests.PendingCall)context).Response = response.Task;
        var call = _losses.Invoke(context);

        Assert.Equal(10, await CountReadsInTenSecondsAsync());

        response.SetResult();
        await call;
    }

    [Fact]
    public async Task GetGateways_AfterALostConnection_ReadsEverySecondForAWhile()
    {
        _losses.NotifyGatewayCountChanged(1, previousNumberOfGateways: 2, connectionRecovered: false);

        Assert.Equal(10, await CountReadsInTenSecondsAsync());
        Assert.Equal(2, await CountReadsInTenSecondsAsync());
    }

    public void Dispose() => _losses.Dispose();

    private async Task<int> CountReadsInTenSecondsAsync()
    {
        var before = _list.ReadCount;
        for (var second = 0; second < 10; second++)
        {
            Assert.Single(await _provider.GetGateways());
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        return _list.ReadCount - before;
    }

    private sealed class CountingList : IGatewayListProvider
    {
        public int ReadCount { get; private set; }

        public TimeSpan MaxStaleness => TimeSpan.Zero;

        public bool IsUpdatable => true;

        public Task InitializeGatewayListProvider() => Task.CompletedTask;

        public Task<IList<Uri>> GetGateways()
        {
            ReadCount++;
            return Task.FromResult<IList<Uri>>([new Uri("gwy.tcp://127.0.0.1:30000/1")]);
        }
    }
}
