using Actors.Api.Limits;

namespace Actors.Platform.Tests.Limits;

public sealed class FairQueueTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("a a a a b c", "a b c a a a")]
    [InlineData("x/1 x/2 x/3 x/1 y/1 y/1", "x/1 y/1 x/2 y/1 x/3 x/1")]
    public async Task Acquire_WithWaitingRequests_ServesGroupsAndCallersInTurn(string arrivals, string expected)
    {
        var queue = new FairQueue(capacity: 1, maxQueued: 10);
        var served = new List<string>();
        var gate = await AcquireAsync(queue, "gate");
        var requests = arrivals.Split(' ').Select(RunAsync).ToList();

        gate!.Dispose();
        await Task.WhenAll(requests);

        Assert.Equal(expected, string.Join(' ', served));

        async Task RunAsync(string caller)
        {
            using var lease = await AcquireAsync(queue, caller);
            served.Add(caller);
        }
    }

    [Theory]
    [InlineData("a a a b", 2)]
    [InlineData("a b c d", 3)]
    [InlineData("a a b a", 3)]
    [InlineData("x/1 x/2 x/3 y/1", 2)]
    public async Task Acquire_WhenFull_RejectsTheNewestRequestOfTheLargestGroup(string arrivals, int rejected)
    {
        var queue = new FairQueue(capacity: 1, maxQueued: 3);
        using var gate = await AcquireAsync(queue, "gate");

        var requests = arrivals.Split(' ').Select(caller => AcquireAsync(queue, caller)).ToList();

        var first = await Task.WhenAny(requests);
        Assert.Equal(rejected, requests.IndexOf(first));
        Assert.Null(await first);
    }

    [Fact]
    public async Task Acquire_ByACallerAtItsShare_LeavesFreePermitsToOthers()
    {
        var queue = new FairQueue(capacity: 2, maxQueued: 1);
        var first = await AcquireAsync(queue, "a");
        var second = AcquireAsync(queue, "a");

        using var other = await AcquireAsync(queue, "b");

        Assert.NotNull(other);
        Assert.False(second.IsCompleted);
        first!.Dispose();
        Assert.NotNull(await second);
    }

    [Fact]
    public async Task Acquire_CancelledWhileItHoldsBackASmallerRequest_LetsThatOneStart()
    {
        var queue = new FairQueue(capacity: 2, maxQueued: 2);
        using var running = await AcquireAsync(queue, "a");
        using var leaving = new CancellationTokenSource();
        var large = queue.TryAcquireAsync(new QueueCaller("b"), permits: 2, leaving.Token);
        var small = AcquireAsync(queue, "c");
        Assert.False(small.IsCompleted);

        await leaving.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => large);
        Assert.NotNull(await small);
    }

    private static Task<IDisposable?> AcquireAsync(FairQueue queue, string path) =>
        queue.TryAcquireAsync(new QueueCaller([.. path.Split('/')]), Cancellation);
}
