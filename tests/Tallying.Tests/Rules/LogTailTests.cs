namespace Actors.Tallying.Tests.Rules;

public sealed class LogTailTests
{
    [Fact]
    public void EvictIfUnchanged_OnlyAfterAPeriodWithoutRows_SendsOlderCursorsToTheDatabase()
    {
        var tail = new LogTail();
        tail.AddOwnRows(ownRowsStart: 10, [new LogTailRow(11, [])], timestamp: 0);
        tail.EvictIfUnchanged();
        tail.AddOwnRows(ownRowsStart: 10, [new LogTailRow(12, [])], timestamp: 0);
        tail.EvictIfUnchanged();
        Assert.Equal(12, tail.Read(after: 10, limit: 5)?.Cursor);

        tail.EvictIfUnchanged();

        Assert.Equal(0, tail.RowCount);
        Assert.Null(tail.Read(after: 11, limit: 5));
        Assert.Equal(12, tail.Read(after: 12, limit: 5)?.Cursor);
    }
}
