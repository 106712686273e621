using Actors.Api.Auth;

namespace Actors.Tallying.Tests.Api;

public sealed class PollCacheTests : IDisposable
{
    private static readonly Caller s_console = new("id", "Marie", []) { IsConsole = true };

    private readonly PollCache _cache = new();
    private readonly TaskCompletionSource _release = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _readCount;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _cache.Dispose();

    [Fact]
    public async Task ReadAsync_FromManyConsoles_ReadsOnce()
    {
        var reads = Enumerable.Range(0, 50).Select(_ => Task.Run(() => ReadAsync(s_console), Cancellation)).ToList();
        _release.SetResult();
        await Task.WhenAll(reads);

        await ReadAsync(s_console);

        Assert.Equal(1, _readCount);
    }

    [Fact]
    public async Task ReadAsync_InvalidatedWhileRunning_DoesNotKeepTheResult()
    {
        var running = ReadAsync(s_console);
        _cache.Invalidate(s_console);
        _release.SetResult();
        await running;

        Assert.Equal(2, await ReadAsync(s_console));
    }

    [Fact]
    public async Task ReadAsync_ForAnApiCaller_ReadsAgain()
    {
        _release.SetResult();
        await ReadAsync(s_console);

        Assert.Equal(2, await ReadAsync(s_console with { IsConsole = false }));
    }

    [Theory]
    [InlineData(10_000, 2)]
    [InlineData(10_001, 30)]
    public void GetLifetime_ByEventSize_IsLongerOnlyForALargeEvent(int attendees, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), PollLifetimes.GetLifetime(attendees, TimeSpan.FromSeconds(30)));

    private Task<int> ReadAsync(Caller caller) =>
        _cache.ReadAsync(caller, "key", TimeSpan.FromHours(1), CountAsync, Cancellation);

    private async Task<int> CountAsync(CancellationToken cancellationToken)
    {
        await _release.Task.WaitAsync(cancellationToken);
        return Interlocked.Increment(ref _readCount);
    }
}
