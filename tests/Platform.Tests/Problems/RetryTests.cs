namespace Actors.Platform.Tests.Problems;

public sealed class RetryTests
{
    private readonly FakeTimeProvider _time = new();
    private int _callCount;

    [Fact]
    public async Task Retry_AfterTransientFailures_ReturnsTheResult() =>
        Assert.Equal(
            3,
            await RunWithRetriesAsync(() => ++_callCount < 3 ? throw new SiloUnavailableException() : _callCount)
        );

    [Fact]
    public async Task Retry_WhenTheTimeoutElapses_ThrowsTheLastException()
    {
        await Assert.ThrowsAsync<TimeoutException>(() =>
            RunWithRetriesAsync(() =>
            {
                _callCount++;
                throw new TimeoutException();
            })
        );
        Assert.True(_callCount > 3);
    }

    [Fact]
    public async Task Retry_AfterANonTransientFailure_DoesNotRetry()
    {
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            RunWithRetriesAsync(() =>
            {
                _callCount++;
                throw new InvalidOperationException();
            })
        );
        Assert.Equal(1, _callCount);
    }

    private async Task<int> RunWithRetriesAsync(Func<int> command)
    {
        var result = Retry.ExecuteAsync(
            _ => Task.FromResult(command()),
            TimeSpan.FromSeconds(5),
            _time,
            TestContext.Current.CancellationToken
        );
        while (!result.IsCompleted)
        {
            _time.Advance(TimeSpan.FromMilliseconds(100));
            await Task.Yield();
        }

        return await result;
    }
}
