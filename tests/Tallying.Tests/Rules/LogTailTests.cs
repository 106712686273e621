using Actors.Tallying.Tests.Grains;

namespace Actors.Tallying.Tests.Rules;

public sealed class LogTailTests
{
    [Fact]
    public void EvictIfIdle_OnlyAfterAPeriodWithoutRows_SendsOlderCursorsToTheDatabase()
    {
        var tail = new LogTail();
        tail.AddOwnRows(ownRowsStart: 10, [new LogTailRow(11, [])], timestamp: 0);
        tail.EvictIfIdle();
        tail.AddOwnRows(ownRowsStart: 10, [new LogTailRow(12, [])], timestamp: 0);
        tail.EvictIfIdle();
        Assert.Equal(12, tail.Read(after: 10, limit: 5)?.Cursor);

        tail.EvictIfIdle();

        Assert.Equal(0, tail.RowCount);
        Assert.Null(tail.Read(after: 11, limit: 5));
        Assert.Equal(12, tail.Read(after: 12, limit: 5)?.Cursor);
    }

    [Fact]
    public void EvictIfIdle_WhileReadersAreOnline_KeepsTheRows()
    {
        var tail = CreateTail(CreateRow(11));
        tail.EvictIfIdle();
        tail.MarkUsed();

        tail.EvictIfIdle();

        Assert.Equal(1, tail.RowCount);
    }

    [Fact]
    public void Cache_AboveTheSilosBudget_ShrinksTheLargestTail()
    {
        using var cache = new LogTailCache(new UnavailableTables(), new TestClock(), maxRows: 2_000);
        cache.AddOwnRows("quiet", ownRowsStart: 0, [CreateRow(1)]);

        cache.AddOwnRows("busy", ownRowsStart: 0, [.. Enumerable.Range(1, 5_000).Select(i => new LogTailRow(i, []))]);

        Assert.Equal((1, 1_250), (cache.GetTail("quiet").RowCount, cache.GetTail("busy").RowCount));
    }

    [Theory]
    [InlineData(10, 9, "11 12 15 17", 12, false, false)]
    [InlineData(10, 3, "11 12", 12, true, false)]
    [InlineData(12, 3, "15 17", 12, false, false)]
    [InlineData(12, 1, "17", 12, false, true)]
    [InlineData(9, 3, "12 15 17", 9, false, true)]
    public void ReadKnown_WithGossip_ListsItButKeepsTheCursorBeforeIt(
        long after,
        int limit,
        string positions,
        long cursor,
        bool more,
        bool hasGap
    )
    {
        var tail = CreateTail(CreateRow(11), CreateRow(12));
        foreach (var position in (long[])[17, 12, 15, 17])
        {
            tail.Announce(CreateRow(position).Events);
        }

        var page = tail.ReadKnown(after, limit);

        Assert.Equal(positions, string.Join(' ', page.Events.Select(logged => logged.Position)));
        Assert.Equal((cursor, more, hasGap), (page.Cursor, page.More, page.HasGap));
    }

    [Fact]
    public void FindFirstScan_AfterEntriesAndExits_ReturnsTheCurrentCheckIn()
    {
        var entry = CreateRow(11).Events[0] with { Type = TallyEventType.Seen, Effect = ScanEffect.CheckedIn };
        var exit = entry with { Position = 12, Type = TallyEventType.Exit, Effect = ScanEffect.CheckedOut };
        var reentry = entry with { Position = 14, EventId = Guid.NewGuid() };
        var tail = CreateTail(new LogTailRow(11, [entry]));
        Assert.Equal(entry.EventId, tail.FindFirstScan(entry.CertificateId, entry.ZoneId)?.EventId);
        Assert.Null(tail.FindFirstScan(entry.CertificateId, "other"));

        tail.AddOwnRows(ownRowsStart: 10, [new LogTailRow(12, [exit])], timestamp: 0);
        Assert.Null(tail.FindFirstScan(entry.CertificateId, entry.ZoneId));

        tail.Announce([reentry]);
        Assert.Equal(reentry.EventId, tail.FindFirstScan(entry.CertificateId, entry.ZoneId)?.EventId);
    }

    [Fact]
    public void Clear_WithPendingRows_SendsEarlierCursorsToTheDatabase()
    {
        var tail = CreateTail(CreateRow(11));
        tail.AddOwnRows(ownRowsStart: 13, [CreateRow(14)], timestamp: 0);

        tail.Clear();

        Assert.Empty(tail.ReadKnown(after: 0, limit: 5).Events);
        Assert.Null(tail.Read(after: 13, limit: 5));
    }

    [Fact]
    public void TryPrepend_AfterAnEviction_LeavesNoGap()
    {
        var tail = CreateTail(CreateRow(11), CreateRow(12));
        Assert.True(tail.TryBeginBackfill());
        tail.EvictUpTo(11);

        Assert.False(tail.TryPrepend(after: 0, upTo: 10, [CreateRow(5)]));
        Assert.Null(tail.Read(after: 0, limit: 5));
    }

    private static LogTailRow CreateRow(long position) =>
        new(position, [.. (SampleScanLogRows.Create() with { Position = position }).ToEvents()]);

    private static LogTail CreateTail(params LogTailRow[] rows)
    {
        var tail = new LogTail();
        tail.AddOwnRows(ownRowsStart: 10, rows, timestamp: 0);
        return tail;
    }
}
