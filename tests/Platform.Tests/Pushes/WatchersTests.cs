using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Pushes;

public sealed class WatchersTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly RecordingObserver _observer = new();

    [Fact]
    public async Task Notify_ManySubscriptions_SendsOneMessageToEachProcess()
    {
        var watchers = new Watchers(_time, NullLogger.Instance);
        var other = new RecordingObserver();
        watchers.Add(new(_observer, Id: 1));
        watchers.Add(new(other, Id: 1));
        watchers.Add(new(_observer, Id: 2));

        await watchers.NotifyAsync(new EmptyPush());

        Assert.Equal([1L, 2L], Assert.Single(_observer.Messages).Order());
        Assert.Equal([1L], Assert.Single(other.Messages));
    }

    [Fact]
    public async Task Notify_AfterExpiryAndRemoval_ReachesOnlyTheOtherSubscriptions()
    {
        var watchers = new Watchers(_time, NullLogger.Instance);
        watchers.Add(new(_observer, Id: 1));
        _time.Advance(Watchers.SubscriptionLifetime * 2);
        watchers.Add(new(_observer, Id: 2));
        watchers.Add(new(_observer, Id: 3));
        watchers.Remove(new(_observer, Id: 2));

        await watchers.NotifyAsync(new EmptyPush());

        Assert.Equal([3L], Assert.Single(_observer.Messages));
    }

    private sealed record EmptyPush : Push;

    private sealed class RecordingObserver : IPushObserver
    {
        public List<long[]> Messages { get; } = [];

        public Task OnPushAsync(Push push, ImmutableArray<long> subscriptionIds)
        {
            Messages.Add([.. subscriptionIds]);
            return Task.CompletedTask;
        }
    }
}
