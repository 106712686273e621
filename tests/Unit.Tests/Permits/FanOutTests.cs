namespace Actors.Unit.Tests.Permits;

/// <summary>Tests bounded concurrent runs in which some items fail.</summary>
public sealed class FanOutTests
{
    private const int AtOnce = 16;

    [Fact]
    public async Task Run_InWhichSomeFail_DoesAllTheOthersAndTellsTheFirst()
    {
        var done = 0;
        var calls = new FanOut(AtOnce);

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

        var failure = Assert.Throws<InvalidOperationException>(() => calls.End());
        Assert.Equal("2 éléments ont échoué, le premier ainsi : broken", failure.Message);
        Assert.Equal(1_998, done);

        async Task<bool> CallAsync(bool fails)
        {
            await Task.Yield();
            return fails ? throw new IOException("broken") : Interlocked.Increment(ref done) > 0;
        }
    }

    [Fact]
    public async Task Run_InWhichOneFails_ThrowsWhatItThrew()
    {
        var calls = FanOut.CountAsync(
            [1, 2],
            AtOnce,
            item => item == 1 ? throw new IOException("one") : Task.FromResult(true),
            TestContext.Current.CancellationToken
        );

        Assert.Equal("one", (await Assert.ThrowsAsync<IOException>(() => calls)).Message);
    }

    [Fact]
    public async Task Run_InAnOutage_IsGivenUp()
    {
        var asked = 0;
        var calls = FanOut.CountAsync(
            [.. Enumerable.Range(0, 100_000)],
            AtOnce,
            async _ =>
            {
                Interlocked.Increment(ref asked);
                await Task.Yield();
                throw new IOException("No space left on device.");
            },
            TestContext.Current.CancellationToken
        );

        await Assert.ThrowsAsync<InvalidOperationException>(() => calls);
        Assert.InRange(asked, FanOut.MaxFailures, FanOut.MaxFailures + AtOnce);
    }

    [Fact]
    public async Task Run_WithManyBadItemsFirst_ReachesTheOthers()
    {
        var reached = false;
        var calls = FanOut.CountAsync(
            [.. Enumerable.Range(0, 501)],
            AtOnce,
            item =>
            {
                reached |= item == 500;
                return item < 500 ? throw new FormatException() : Task.FromResult(true);
            },
            TestContext.Current.CancellationToken
        );

        await Assert.ThrowsAsync<InvalidOperationException>(() => calls);
        Assert.True(reached);
    }

    [Fact]
    public async Task Run_WithoutAFailure_CountsWhatWasSomething() =>
        Assert.Equal(
            5,
            await FanOut.CountAsync(
                [.. Enumerable.Range(0, 10)],
                AtOnce,
                item => Task.FromResult(item % 2 == 0),
                TestContext.Current.CancellationToken
            )
        );
}
