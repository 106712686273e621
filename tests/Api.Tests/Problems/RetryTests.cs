namespace Actors.Api.Tests.Problems;

public sealed class RetryTests
{
    private readonly FakeTimeProvider _time = new();
    private int _calls;

    [Fact]
    public async Task Retry_AfterTransientFailures_ReturnsTheResult() =>
        Assert.Equal(3, await RunAsync(() => ++_calls < 3 ? throw new SiloUnavailableException() : _calls));

    [Fact]
    public async Task Retry_WhenTheTimeoutElapses_ThrowsTheLastException()
    {
        await Assert.ThrowsAsync<TimeoutException>(() =>
            RunAsync(() =>
            {
                _calls++;
                throw new TimeoutException();
            })
        );
        Assert.True(_calls > 3);
    }

    [Fact]
    public async Task Retry_AfterANonTransientFailure_DoesNotRetry()
    {
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            RunAsync(() =>
            {
                _calls++;
                throw new InvalidOperationException();
            })
        );
        Assert.Equal(1, _calls);
    }

    private async Task<int> RunAsync(Func<int> command)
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
