namespace Actors.Permits.Tests.Rules;

/// <summary>Tests processing items with limited concurrency when some of the items fail.</summary>
public sealed class FanOutTests
{
    private const int MaxConcurrency = 16;

    [Fact]
    public async Task Run_SomeItemsFail_ProcessesTheRestAndReportsTheFirstFailure()
    {
        var done = 0;
        var calls = new FanOut(MaxConcurrency);

        await calls.RunAsync(
            [.. Enumerable.Range(0, 1_000)],
            item => CallAsync(item is 3 or 500),
            TestContext.Current.CancellationToken
        );
        await calls.RunAsync(
            [.. Enumerable.Range(1_000, 1_000)],
            _ => CallAsync(fails: false),
            TestContext.Current.CancellationToken
        );

        var exception = Assert.Throws<InvalidOperationException>(() => calls.GetCountOrThrow());
        Assert.Equal("2 items failed. The first error was: broken", exception.Message);
        Assert.Equal(1_998, done);

        async Task<bool> CallAsync(bool fails)
        {
            await Task.Yield();
            return fails ? throw new IOException("broken") : Interlocked.Increment(ref done) > 0;
        }
    }

    [Fact]
    public async Task Run_OneItemFails_RethrowsItsException()
    {
        var calls = FanOut.RunAndCountAsync(
            [1, 2],
            MaxConcurrency,
            item => item == 1 ? throw new IOException("one") : Task.FromResult(true),
            TestContext.Current.CancellationToken
        );

        Assert.Equal("one", (await Assert.ThrowsAsync<IOException>(() => calls)).Message);
    }

    [Fact]
    public async Task Run_DuringAnOutage_StopsEarly()
    {
        var attempts = 0;
        var calls = FanOut.RunAndCountAsync(
            [.. Enumerable.Range(0, 100_000)],
            MaxConcurrency,
            async _ =>
            {
                Interlocked.Increment(ref attempts);
                await Task.Yield();
                throw new DependencyUnavailableException("No space left on device.");
            },
            TestContext.Current.CancellationToken
        );

        await Assert.ThrowsAsync<InvalidOperationException>(() => calls);
        Assert.InRange(attempts, FanOut.MaxOutageFailures, FanOut.MaxOutageFailures + MaxConcurrency);
    }

    [Theory]
    [InlineData(typeof(FormatException))]
    [InlineData(typeof(FileNotFoundException))]
    public async Task Run_AfterManyInvalidItems_StillProcessesTheRest(Type exceptionType)
    {
        var failure = (Exception)Activator.CreateInstance(exceptionType)!;
        var reached = false;
        var calls = FanOut.RunAndCountAsync(
            [.. Enumerable.Range(0, 501)],
            MaxConcurrency,
            item =>
            {
                reached |= item == 500;
                return item < 500 ? throw failure : Task.FromResult(true);
            },
            TestContext.Current.CancellationToken
        );

        await Assert.ThrowsAsync<InvalidOperationException>(() => calls);
        Assert.True(reached);
    }

    [Fact]
    public async Task Run_WithoutFailures_CountsTrueResults() =>
        Assert.Equal(
            5,
            await FanOut.RunAndCountAsync(
                [.. Enumerable.Range(0, 10)],
                MaxConcurrency,
                item => Task.FromResult(item % 2 == 0),
                TestContext.Current.CancellationToken
            )
        );
}
