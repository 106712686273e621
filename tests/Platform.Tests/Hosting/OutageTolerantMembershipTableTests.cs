using Actors.Silo.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Hosting;

/// <summary>Tests that no exception reaches Orleans during an outage, because it would start a long back-off.</summary>
public sealed class OutageTolerantMembershipTableTests
{
    private static readonly TableVersion s_version = new(1, "0");

    private readonly MembershipEntry _self = new() { SiloAddress = SiloAddress.New(IPAddress.Loopback, 1, 1) };
    private readonly FakeTimeProvider _time = new();
    private readonly FakeTable _store = new();
    private readonly OutageTolerantMembershipTable _table;

    public OutageTolerantMembershipTableTests() =>
        _table = new(
            _store,
            _self.SiloAddress,
            onFailure: _ => { },
            _time,
            NullLogger<OutageTolerantMembershipTable>.Instance
        );

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ReadAll_DuringAnOutage_ReturnsTheLastVersion()
    {
        var before = await _table.ReadAllAsync(Cancellation);
        _store.IsDown = true;

        var read = _table.ReadAllAsync(Cancellation);
        _time.Advance(OutageTolerantMembershipTable.RetryDelay);

        Assert.Same(before, await read);
        Assert.False(_table.IsResponding);
    }

    [Fact]
    public async Task ReadAll_WithoutAnEarlierVersion_Throws()
    {
        _store.IsDown = true;

        await Assert.ThrowsAsync<TimeoutException>(() => _table.ReadAllAsync(Cancellation));
    }

    [Fact]
    public async Task UpdateRow_OfAnotherSiloDuringAnOutage_IsDeclined()
    {
        var suspect = new MembershipEntry { SiloAddress = SiloAddress.New(IPAddress.Loopback, 2, 1) };
        _store.IsDown = true;

        Assert.False(await _table.UpdateRowAsync(suspect, "0", s_version, Cancellation));
    }

    [Fact]
    public async Task OwnStatusAndHeartbeat_DuringAnOutage_AreWrittenWhenItEnds()
    {
        _store.IsDown = true;
        var status = _table.UpdateRowAsync(_self, "0", s_version, Cancellation);
        var heartbeat = _table.UpdateIAmAliveAsync(_self, Cancellation);

        _store.IsDown = false;
        _time.Advance(OutageTolerantMembershipTable.RetryDelay);

        await heartbeat;
        Assert.True(await status);
        Assert.Equal(_time.GetUtcNow().UtcDateTime, _store.Heartbeat);
        Assert.True(_table.IsResponding);
    }

    private sealed class FakeTable() : MembershipTableDecorator(inner: null!)
    {
        public bool IsDown { get; set; }

        public DateTime Heartbeat { get; private set; }

        public override Task<MembershipTableData> ReadAllAsync(CancellationToken cancellationToken = default) =>
            RespondAsync(new MembershipTableData(s_version));

        public override async Task UpdateIAmAliveAsync(
            MembershipEntry entry,
            CancellationToken cancellationToken = default
        ) => Heartbeat = await RespondAsync(entry.IAmAliveTime);

        protected override Task<bool> WriteAsync(
            MembershipEntry entry,
            TableVersion version,
            Func<Task<bool>> write,
            CancellationToken cancellationToken
        ) => RespondAsync(result: true);

        private Task<T> RespondAsync<T>(T result) =>
            IsDown ? Task.FromException<T>(new TimeoutException()) : Task.FromResult(result);
    }
}
