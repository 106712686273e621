using System.Threading.Channels;
using Actors.Api.Problems;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Tallying.Tests.Api;

public sealed class SnapshotCacheTests : IDisposable
{
    private static readonly SnapshotKey s_key = new("expo", new SnapshotContent(true, false, true), EntryLimit: 5);
    private static readonly SnapshotKey s_otherKey = s_key with { Campaign = "gala" };

    private readonly FakeTimeProvider _time = new();
    private readonly ManualSource _source = new();
    private readonly SnapshotCache _cache;

    public SnapshotCacheTests() => _cache = new(_source, _time, NullLogger<SnapshotCache>.Instance);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _cache.Dispose();

    [Fact]
    public async Task Get_FiftyPhonesAtOnce_ShareABuildThatOutlivesItsRequest()
    {
        using var leaving = new CancellationTokenSource();
        var first = _cache.GetAsync(s_key, leaving.Token);
        var others = Enumerable.Range(0, 49).Select(_ => GetAsync(s_key)).ToList();
        var build = await _source.WaitForBuildAsync();

        await leaving.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        var built = Finish(build);

        Assert.All(await Task.WhenAll(others), snapshot => Assert.Same(built, snapshot));
        Assert.Equal(1, _source.BuildCount);
    }

    [Theory]
    [InlineData(0, 2, false, true)]
    [InlineData(0, 3, false, false)]
    [InlineData(2, 17, false, true)]
    [InlineData(2, 18, false, false)]
    [InlineData(0, 599, true, true)]
    [InlineData(0, 600, true, false)]
    public async Task Get_Later_ReusesANewOrRecentSnapshot(int buildSeconds, int age, bool isRecent, bool isReused)
    {
        var first = await BuildAsync(s_key, buildSeconds);
        _source.IsRecent = isRecent;
        _time.Advance(TimeSpan.FromSeconds(age));

        var second = isReused ? await GetAsync(s_key) : await BuildAsync(s_key);

        Assert.Equal(isReused, ReferenceEquals(first, second));
    }

    [Fact]
    public async Task Get_AfterAnErasure_DoesNotReuseEvenANewSnapshot()
    {
        var first = await BuildAsync(s_key);
        _source.IsRecent = true;
        _source.HasErasedData = true;

        Assert.NotSame(first, await BuildAsync(s_key));
    }

    [Fact]
    public async Task Get_LongBuild_FailsAfterTwentySecondsAndKeepsTheResult()
    {
        var request = GetAsync(s_key);
        var build = await _source.WaitForBuildAsync();

        _time.Advance(TimeSpan.FromSeconds(20));

        var exception = await Assert.ThrowsAsync<ProblemException>(() => request);
        Assert.Equal(TallyProblems.SnapshotNotReady, exception.Problem);
        Assert.Same(Finish(build), await GetAsync(s_key));
    }

    [Fact]
    public async Task Get_AfterAFailedBuild_BuildsAgain()
    {
        var request = GetAsync(s_key);
        (await _source.WaitForBuildAsync()).SetException(new IOException("The database is unavailable."));
        await Assert.ThrowsAsync<IOException>(() => request);

        await BuildAsync(s_key);

        Assert.Equal(2, _source.BuildCount);
    }

    [Fact]
    public async Task Get_AnotherCampaignDuringABuild_WaitsForThatBuildAndTheRest()
    {
        var request = GetAsync(s_key);
        var build = await _source.WaitForBuildAsync();
        GetAsync(s_otherKey).Ignore();
        _time.Advance(TimeSpan.FromSeconds(2));
        Finish(build);
        await request;
        Assert.Equal(1, _source.BuildCount);

        // The rest may start its timer only after the clock has been advanced, so advance it in small steps.
        await Eventually.TrueAsync(() =>
        {
            _time.Advance(TimeSpan.FromMilliseconds(500));
            return _source.BuildCount == 2;
        });

        Assert.Same(Finish(await _source.WaitForBuildAsync()), await GetAsync(s_otherKey));
    }

    [Fact]
    public async Task Get_CacheIsFull_EvictsTheOlderSnapshot()
    {
        await BuildAsync(s_key);
        var large = await BuildAsync(s_otherKey, bytes: SnapshotCache.MaxBytes);
        Assert.Same(large, await GetAsync(s_otherKey));

        await BuildAsync(s_key);

        Assert.Equal(3, _source.BuildCount);
    }

    [Fact]
    public void Acquire_TooManyRunningDownloads_RefusesOnlyThatReader()
    {
        using var limiter = new SnapshotDownloadLimiter();
        var reader = Guid.NewGuid();
        var leases = Enumerable.Repeat(reader, SnapshotDownloadLimiter.MaxRunning).Select(limiter.Acquire).ToList();

        Assert.Throws<ProblemException>(() => limiter.Acquire(reader));
        limiter.Acquire(Guid.NewGuid()).Dispose();
        leases.ForEach(lease => lease.Dispose());
        limiter.Acquire(reader).Dispose();
    }

    [Fact]
    public void Acquire_OneDownloadAfterAnother_IsRefusedAfterABurst()
    {
        using var limiter = new SnapshotDownloadLimiter();
        var reader = Guid.NewGuid();

        Assert.Throws<ProblemException>(() =>
        {
            for (var download = 0; download < 2 * SnapshotDownloadLimiter.MaxBurst; download++)
            {
                limiter.Acquire(reader).Dispose();
            }
        });
    }

    private static Snapshot Finish(TaskCompletionSource<Snapshot> build, int bytes = 1)
    {
        var snapshot = new Snapshot(new byte[bytes], new SnapshotCursors(0, 0), TicketCount: 0);
        build.SetResult(snapshot);
        return snapshot;
    }

    private Task<Snapshot> GetAsync(SnapshotKey key) =>
        _cache.GetAsync(key, Cancellation).WaitAsync(Poll.Timeout, Cancellation);

    /// <summary>Requests a snapshot that is expected to be built.</summary>
    private async Task<Snapshot> BuildAsync(SnapshotKey key, int seconds = 0, int bytes = 1)
    {
        var request = GetAsync(key);
        var build = await _source.WaitForBuildAsync();
        _time.Advance(TimeSpan.FromSeconds(seconds));
        Finish(build, bytes);
        return await request;
    }

    /// <summary>A source whose builds the test finishes.</summary>
    private sealed class ManualSource : ISnapshotSource
    {
        private readonly Channel<TaskCompletionSource<Snapshot>> _builds = Channel.CreateUnbounded<
            TaskCompletionSource<Snapshot>
        >();
        private int _buildCount;

        public int BuildCount => Volatile.Read(ref _buildCount);

        public bool IsRecent { get; set; }

        public bool HasErasedData { get; set; }

        public Task<Snapshot> BuildAsync(SnapshotKey key, CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref _buildCount);
            var build = new TaskCompletionSource<Snapshot>(TaskCreationOptions.RunContinuationsAsynchronously);
            _builds.Writer.TryWrite(build);
            return build.Task.WaitAsync(cancellationToken);
        }

        public Task<bool> HasErasedDataAsync(SnapshotKey key, Snapshot snapshot, CancellationToken cancellationToken) =>
            Task.FromResult(HasErasedData);

        public Task<bool> IsRecentAsync(SnapshotKey key, Snapshot snapshot, CancellationToken cancellationToken) =>
            Task.FromResult(IsRecent);

        public Task<TaskCompletionSource<Snapshot>> WaitForBuildAsync() =>
            _builds.Reader.ReadAsync(Cancellation).AsTask().WaitAsync(Poll.Timeout, Cancellation);
    }
}
