namespace Actors.Tallying.Tests.Rules;

public sealed class BulkScanIntentTests
{
    [Fact]
    public void TakeOver_OfAnUnfinishedEarlierVoid_CoversBothPeriodsButNotTheTimeBetween()
    {
        var merged = CreateVoid(since: 14, requestedAt: 15).TakeOver(CreateVoid(since: 9, requestedAt: 10));

        Assert.Equal(At(9), merged.Command.Since);
        Assert.False(merged.IsInGap(At(10)));
        Assert.True(merged.IsInGap(At(12)));
        Assert.False(merged.IsInGap(At(14)));
    }

    [Fact]
    public void TakeOver_ByAVoidThatStartsInAGap_ShortensTheGap()
    {
        var unfinished = CreateVoid(since: 14, requestedAt: 15).TakeOver(CreateVoid(since: null, requestedAt: 10));

        var merged = CreateVoid(since: 12, requestedAt: 16).TakeOver(unfinished);

        Assert.Null(merged.Command.Since);
        Assert.Equal(At(12), Assert.Single(merged.Gaps!).Until);
    }

    private static DateTimeOffset At(int hour) => new(2027, 5, 1, hour, 0, 0, TimeSpan.Zero);

    private static BulkScanIntent CreateVoid(int? since, int requestedAt) =>
        new(
            BulkScanCommand.CreateVoid("fair", Guid.NewGuid(), since is { } hour ? At(hour) : null),
            RequestPosition: 0,
            new BulkScanProgress(WorkStatus.Running, At(requestedAt))
        );
}
