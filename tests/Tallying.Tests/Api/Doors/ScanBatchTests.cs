namespace Actors.Tallying.Tests.Api;

public sealed class ScanBatchTests
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);

    private readonly InstantBackoffClock _time = new();
    private readonly List<SyncScans> _attempts = [];
    private readonly ScanReport[] _scans = [CreateScan(), CreateScan(), CreateScan()];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Send_TransientAndPermanentFault_RetriesOnlyTheTransientOne()
    {
        var batch = CreateBatch(_ =>
            _attempts.Count == 1
                ? [Confirm(_scans[0]), Fail(_scans[1], canRetry: false), Fail(_scans[2])]
                : [Confirm(_scans[2])]
        );

        var outcome = await batch.SendAsync(s_timeout);

        Assert.Equal([true, false, true], outcome.Results.Select(result => result.IsConfirmed));
        Assert.Equal(2, _attempts.Count);
        Assert.Equal(_scans[2], Assert.Single(_attempts[1].Events));
    }

    [Fact]
    public async Task Send_SiloLeaves_RepeatsTheCommand()
    {
        var batch = CreateBatch(scans =>
            _attempts.Count == 1 ? throw new SiloUnavailableException() : [.. scans.Select(Confirm)]
        );

        await batch.SendAsync(s_timeout);

        Assert.Same(_attempts[0], _attempts[1]);
    }

    [Fact]
    public async Task Send_SiloIsFrozen_CancelsTheCallAtTheDeadline()
    {
        var received = CancellationToken.None;
        var batch = new ScanBatch(
            (_, deadline) =>
            {
                received = deadline;
                return new TaskCompletionSource<SyncOutcome>().Task;
            },
            new SyncScans([.. _scans], ReaderNow: null),
            _time
        );

        await Assert.ThrowsAsync<TimeoutException>(async () =>
        {
            var sending = batch.SendAsync(s_timeout);
            _time.Advance(s_timeout);
            await sending;
        });

        Assert.True(received.IsCancellationRequested);
    }

    [Fact]
    public async Task Send_RetryMissesTheDeadline_ReturnsTheProgressSoFar()
    {
        var batch = CreateBatch(scans =>
        {
            _time.Advance(s_timeout / 2);
            return _attempts.Count == 1 ? ConfirmFirst(scans) : throw new OperationCanceledException();
        });

        var outcome = await batch.SendAsync(s_timeout);

        Assert.Equal([true, false, false], outcome.Results.Select(result => result.IsConfirmed));
    }

    [Fact]
    public async Task SendWhileProgressing_OneScanPerDeadline_ContinuesUntilNothingIsConfirmed()
    {
        var batch = CreateBatch(scans =>
        {
            _time.Advance(s_timeout);
            return scans is [var last] ? [Fail(last)] : ConfirmFirst(scans);
        });

        var outcome = await batch.SendWhileProgressingAsync(s_timeout, Cancellation);

        Assert.Equal([true, true, false], outcome.Results.Select(result => result.IsConfirmed));
        Assert.Equal([3, 2, 1], _attempts.Select(attempt => attempt.Events.Length));
    }

    private static ScanReport CreateScan() => new(Guid.NewGuid(), Guid.NewGuid(), DateTimeOffset.UnixEpoch);

    private static ScanResult Confirm(ScanReport scan) =>
        new(scan.EventId, ScanSummary.CreateRejected(scan.Type), First: null);

    private static ScanResult Fail(ScanReport scan, bool canRetry = true) =>
        new(scan.EventId, Summary: null, First: null, CanRetry: canRetry);

    private static ScanResult[] ConfirmFirst(ImmutableArray<ScanReport> scans) =>
        [Confirm(scans[0]), .. scans.Skip(1).Select(scan => Fail(scan))];

    private ScanBatch CreateBatch(Func<ImmutableArray<ScanReport>, ScanResult[]> respond) =>
        new(
            (command, _) =>
            {
                _attempts.Add(command);
                return Task.FromResult(new SyncOutcome(ReaderStatus.Usable, [.. respond(command.Events)]));
            },
            new SyncScans([.. _scans], ReaderNow: null),
            _time
        );

    /// <summary>A fake clock that fires every timer at once, except for the deadline.</summary>
    private sealed class InstantBackoffClock : FakeTimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, dueTime < s_timeout ? TimeSpan.Zero : dueTime, period);
    }
}
