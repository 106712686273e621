namespace Actors.Platform.Tests.Operations;

public sealed class DatabaseWaitsTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly DatabaseWaits _waits;

    public DatabaseWaitsTests() => _waits = new DatabaseWaits(_time);

    [Fact]
    public void DatabaseTime_OfOwnStatements_CountsShortOnesAndParallelOnesOnce()
    {
        using var request = RequestTimer.Start(_time);
        Wait(milliseconds: 10);
        using (_waits.Begin())
        {
            Wait(milliseconds: 500);
        }

        Pass(milliseconds: 2_000);

        Assert.Equal(510, Finish(request));
        Assert.Empty(_waits.ListShared(TimeSpan.Zero));
    }

    [Fact]
    public void DatabaseTime_WhileAGrainIsStillWaiting_CountsTheWaitSoFarOnce()
    {
        Pass(milliseconds: 100);
        using var grain = _waits.Begin();
        Pass(milliseconds: 300);
        using var request = RequestTimer.Start(_time);
        Wait(milliseconds: 1_000);
        Pass(milliseconds: 1_000);
        request.Stop();
        Pass(milliseconds: 5_000);

        Assert.Equal(2_000, Finish(request));
    }

    [Fact]
    public async Task DatabaseTime_BesideOtherWork_CountsOnlyLongSharedWaits()
    {
        var request = await StartElsewhereAsync();
        for (var i = 0; i < 100; i++)
        {
            Wait(milliseconds: 10);
        }

        await Task.Run(WaitAsBackgroundJob, TestContext.Current.CancellationToken);
        using (RequestTimer.Start(_time))
        {
            Wait(milliseconds: 1_000);
        }

        Wait(milliseconds: 200);

        Assert.Equal(200, Finish(request));

        void WaitAsBackgroundJob()
        {
            WriteWaitTracker.MarkAsBackground();
            Wait(milliseconds: 1_000);
        }
    }

    [Fact]
    public void ListShared_AfterManyWaits_IsBounded()
    {
        for (var i = 0; i < 3_000; i++)
        {
            Wait(milliseconds: 60);
            Pass(milliseconds: 1);
        }

        Assert.Equal(2_000, _waits.ListShared(TimeSpan.Zero).Count);
    }

    private Task<RequestTimer> StartElsewhereAsync() =>
        Task.Run(() => RequestTimer.Start(_time), TestContext.Current.CancellationToken);

    private void Pass(int milliseconds) => _time.Advance(TimeSpan.FromMilliseconds(milliseconds));

    private void Wait(int milliseconds)
    {
        using var wait = _waits.Begin();
        Pass(milliseconds);
    }

    private int Finish(RequestTimer request)
    {
        request.Stop();
        return (int)Math.Round(request.GetDatabaseTime(_waits.ListShared(TimeSpan.Zero)).TotalMilliseconds);
    }
}
