using System.Collections.Concurrent;

namespace Actors.Tallying.Tests.Stores;

public abstract class TallyLogConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private ITallyLog Log => Storage.GetService<ITallyLog>();

    private long NowInUnixMicroseconds => (Storage.Clock.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks / 10;

    [Fact]
    public async Task Append_Row_RoundTrips()
    {
        var row = SampleScanLogRows.Create();

        var position = await Log.AppendAsync(row);
        Storage.Restart();

        Assert.Equal(NowInUnixMicroseconds + 1, position);
        var stored = SampleScanLogRows.ToJson(row with { Position = position!.Value });
        Assert.Equal(stored, SampleScanLogRows.ToJson(await Log.FindAsync(row.Scan.EventId)));
        Assert.Equal(
            JsonSerializer.Serialize((row with { Position = position.Value }).ToEvents()),
            JsonSerializer.Serialize((await Log.ReadAsync("expo", 0, 10, Cancellation)).Events)
        );
        Assert.Null(await Log.FindAsync(Guid.NewGuid()));
    }

    [Fact]
    public async Task Append_EntryWithTermsCountsAndConflicts_RoundTrips()
    {
        var row = SampleScanLogRows.Create();
        var dayEnd = row.Scan.Time.AddHours(9);
        var entry = row.Scan with
        {
            Type = TallyEventType.Seen,
            Zone = "vip",
            Answer = ScanAnswer.Admitted,
            Override = [ScanAnswer.Closed],
            Terms = new EntryTerms(EntryPolicy.Limited, 3, dayEnd, dayEnd, ScanAnswer.WrongType),
        };
        var fold = AdmissionFold.Create([entry]);
        row = row with
        {
            Scan = entry,
            State = fold.State with { HasEarlyUndo = true, EntryReaderUndos = [dayEnd] },
            Counts = CountChanges.Of(fold.State.GetVisit("vip")),
            Conflicts = new ConflictChange([.. fold.Conflicts.Values], [Guid.NewGuid()]),
        };

        var position = await Log.AppendAsync(row);

        Assert.Equal(
            SampleScanLogRows.ToJson(row with { Position = position!.Value }),
            SampleScanLogRows.ToJson(await Log.FindAsync(entry.EventId))
        );
    }

    [Fact]
    public async Task FindPossibleLoss_AfterSyncsInTheNewEpoch_StillStartsAtTheLastSyncBeforeIt()
    {
        var now = Storage.Clock.GetUtcNow();
        var reader = new ReaderInfo("expo", "North", [], Tally: true, OfflineRoster: false, null, null)
        {
            Id = Guid.NewGuid(),
        };
        var recovery = Storage.GetService<RecoveryStore>();
        await Log.SaveLastSyncAsync(reader.Id, now.AddHours(-1));
        Assert.Null(await recovery.FindPossibleLossAsync(reader, Cancellation));
        await Storage.GetService<EpochStore>().ReportMissingWriteAsync(now, Cancellation);

        for (var minutes = 1; minutes <= 3; minutes++)
        {
            Assert.Equal(TimeSpan.FromHours(1), (await recovery.FindPossibleLossAsync(reader, Cancellation))!.Duration);
            await Log.SaveLastSyncAsync(reader.Id, now.AddMinutes(minutes));
        }
    }

    [Fact]
    public async Task SaveLastSync_EarlierThanTheStoredTime_ChangesNothing()
    {
        var (reader, now) = (Guid.NewGuid(), Storage.Clock.GetUtcNow());
        Assert.Null(await Log.FindLastSyncAsync(reader));
        await Log.SaveLastSyncAsync(reader, now);
        await Log.SaveLastSyncAsync(reader, now.AddSeconds(-1));
        Assert.Equal(now, await Log.FindLastSyncAsync(reader));
        await Log.SaveLastSyncAsync(reader, now.AddSeconds(1));
        Assert.Equal(now.AddSeconds(1), await Log.FindLastSyncAsync(reader));
    }

    [Fact]
    public async Task Append_DuplicateSequenceNumberOrEventId_IsRejected()
    {
        var row = SampleScanLogRows.Create(number: 7);
        await Log.AppendAsync(row);

        Assert.Null(await Log.AppendAsync(SampleScanLogRows.Create(row.Certificate, number: 7)));
        Assert.Null(await Log.AppendAsync(SampleScanLogRows.Create(number: 1, eventId: row.Scan.EventId)));
        Assert.NotNull(await Log.AppendAsync(SampleScanLogRows.Create(row.Certificate, number: 8)));
        Assert.Equal(2, (await Log.ReadAsync("expo", 0, 10, Cancellation)).Events.Length);
    }

    [Fact]
    public async Task Append_RowsWithoutASequenceNumber_StoresThemAll()
    {
        var certificate = Guid.NewGuid();

        var positions = await Task.WhenAll(
            Enumerable
                .Range(0, 3)
                .Select(_ => Log.AppendAsync(SampleScanLogRows.Create(certificate, number: null) with { State = null }))
        );

        Assert.DoesNotContain(null, positions);
    }

    [Fact]
    public async Task Append_SameSequenceNumberConcurrently_OnlyOneSucceeds()
    {
        var certificate = Guid.NewGuid();

        var positions = await Task.WhenAll(
            Enumerable.Range(0, 50).Select(_ => Log.AppendAsync(SampleScanLogRows.Create(certificate)))
        );

        Assert.Single(positions, position => position is not null);
    }

    [Fact]
    public async Task Append_RowRejectedByTheDatabase_DoesNotFailTheBatch()
    {
        // A null reader name makes the database reject the row.
        var bad = SampleScanLogRows.Create() with { Certificate = Guid.NewGuid() };
        bad = bad with { Scan = bad.Scan with { ReaderName = null! } };

        var appends = Enumerable
            .Range(0, 20)
            .Select(i => Log.AppendAsync(i == 10 ? bad : SampleScanLogRows.Create()))
            .ToList();

        await Assert.ThrowsAnyAsync<IOException>(() => appends[10]);
        appends.RemoveAt(10);
        Assert.DoesNotContain(null, await Task.WhenAll(appends));
        Assert.Null(Storage.GetService<Actors.Storage.Tables>().WriteProblem);
    }

    [Fact]
    public async Task Read_ScanThatDisplacedTheFirstScan_ReturnsTheScanAndAReorderEvent()
    {
        var displaced = SampleScanLogRows.Create().Decision.First!;
        var row = SampleScanLogRows.Create();
        row = row with { Decision = row.Decision with { Effect = ScanEffect.Conflict, Displaced = displaced } };
        await Log.AppendAsync(row);

        var events = (await Log.ReadAsync("expo", 0, 1, Cancellation)).Events;

        Assert.Equal([row.Scan.EventId, events[1].EventId], events.Select(e => e.EventId));
        Assert.Equal(
            (TallyEventType.Reorder, displaced.EventId, row.Scan.EventId),
            (events[1].Type, events[1].RelatedEventId!.Value, events[1].WinnerEventId!.Value)
        );
        Assert.Equal(events[0].Position, events[1].Position);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Read_InPages_ShowsEachRowOnceInOrder(bool afterRestart)
    {
        var rows = Enumerable.Range(0, 25).Select(_ => SampleScanLogRows.Create()).ToList();
        foreach (var row in rows)
        {
            await Log.AppendAsync(row);
        }

        await Log.AppendAsync(SampleScanLogRows.Create(campaign: "gala"));
        var revoked = SampleScanLogRows.Create();
        await Log.AppendAsync(revoked with { Scan = revoked.Scan with { Type = TallyEventType.Revoked } });
        if (afterRestart)
        {
            Storage.Restart();
        }

        var (seen, sizes) = (new List<Guid>(), new List<(int, bool)>());
        EventPage page;
        var cursor = 0L;
        do
        {
            page = await Log.ReadAsync("expo", cursor, 10, Cancellation);
            sizes.Add((page.Events.Length, page.More));
            seen.AddRange(page.Events.Select(e => e.EventId));
            cursor = page.Cursor;
        } while (page.More);

        Assert.Equal([(10, true), (10, true), (6, false)], sizes);
        Assert.Equal(rows.Append(revoked).Select(row => row.Scan.EventId), seen);
        Assert.Equal(cursor, (await Log.ReadAsync("expo", cursor, 10, Cancellation)).Cursor);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => Log.ReadAsync("expo", 0, 0, Cancellation));
    }

    [Fact]
    public async Task Append_ClockStopsOrGoesBack_PositionStillIncreases()
    {
        var positions = new List<long?>
        {
            await Log.AppendAsync(SampleScanLogRows.Create()),
            await Log.AppendAsync(SampleScanLogRows.Create()),
        };
        Storage.Clock.AdjustTime(Storage.Clock.GetUtcNow() - TimeSpan.FromDays(1));
        Storage.Restart();
        positions.Add(await Log.AppendAsync(SampleScanLogRows.Create()));
        Storage.Clock.Advance(TimeSpan.FromDays(2));
        positions.Add(await Log.AppendAsync(SampleScanLogRows.Create()));

        Assert.Equal([positions[0], positions[0] + 1, positions[0] + 2, NowInUnixMicroseconds + 1], positions);
        Assert.Equal(positions[^1], await Log.GetLastPositionAsync("expo", Cancellation));
    }

    [Fact]
    public async Task Read_AfterAnotherProcessAppendsARow_SoonReturnsThatRow()
    {
        await Log.ReadAsync("expo", 0, 10, Cancellation);
        var row = SampleScanLogRows.Create();
        await Storage.GetServiceOfAnotherProcess<ITallyLog>().AppendAsync(row);

        Storage.Clock.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(
            row.Scan.EventId,
            Assert.Single((await Log.ReadAsync("expo", 0, 10, Cancellation)).Events).EventId
        );
    }

    [Fact]
    public async Task Read_AfterTwoProcessesWroteInTurns_ReturnsAllRowsWithoutDelay()
    {
        var other = Storage.GetServiceOfAnotherProcess<ITallyLog>();
        var cursor = (await Log.AppendAsync(SampleScanLogRows.Create()))!.Value;
        var positions = new List<long?>();
        foreach (var log in (ITallyLog[])[other, Log, other, other, Log, Log])
        {
            positions.Add(await log.AppendAsync(SampleScanLogRows.Create()));
            await log.AppendAsync(SampleScanLogRows.Create(campaign: "gala"));
        }

        var page = await Log.ReadAsync("expo", cursor, 10, Cancellation);

        Assert.Equal(positions, page.Events.Select(logged => (long?)logged.Position));
    }

    [Theory]
    [InlineData(LogTailCache.MaxCatchUpRows + 1, 1)]
    [InlineData(1, LogTail.MaxPendingRows + 1)]
    public async Task Read_AfterMoreRowsThanTheCacheTracks_MissesNoRows(int otherRows, int ownRows)
    {
        var other = Storage.GetServiceOfAnotherProcess<ITallyLog>();
        var cursor = (await Log.AppendAsync(SampleScanLogRows.Create()))!.Value;
        var positions = await Task.WhenAll(CreateRows(otherRows).Select(other.AppendAsync));
        positions = [.. positions, .. await Task.WhenAll(CreateRows(ownRows).Select(Log.AppendAsync))];

        var seen = new List<long?>();
        var page = new EventPage(cursor, More: true, []);
        while (page.More)
        {
            page = await Log.ReadAsync("expo", page.Cursor, 1_000, Cancellation);
            seen.AddRange(page.Events.Select(logged => (long?)logged.Position));
        }

        Assert.Equal(positions.Order(), seen);

        static IEnumerable<TallyRow> CreateRows(int count) =>
            Enumerable.Range(0, count).Select(_ => SampleScanLogRows.Create());
    }

    [Fact]
    public async Task ReadSince_CursorBeyondTheEnd_StartsAgain()
    {
        var since = Storage.Clock.GetUtcNow();
        var end = (await Log.AppendAsync(SampleScanLogRows.Create()))!.Value;

        Assert.Empty((await Log.ReadSinceAsync("expo", end, 10, since, LogSource.LaggingCache)).Events);
        Assert.Single((await Log.ReadSinceAsync("expo", end + 1, 10, since, LogSource.LaggingCache)).Events);
    }

    [Fact]
    public async Task Read_DuringConcurrentWrites_MissesNoRows()
    {
        var expected = new ConcurrentBag<Guid>();
        var other = Storage.GetServiceOfAnotherProcess<ITallyLog>();
        var done = Task.WhenAll(
            Enumerable.Range(0, 6).Select(i => Task.Run(() => WriteAsync(i % 2 == 0 ? Log : other), Cancellation))
        );
        var seen = new List<TallyEvent>();
        for (var last = false; !last; )
        {
            last = done.IsCompleted;
            EventPage page;
            do
            {
                page = await Log.ReadAsync("expo", seen.Count == 0 ? 0 : seen[^1].Position, 7, Cancellation);
                seen.AddRange(page.Events);
            } while (page.More);
        }

        await done;
        // The log may not yet have seen the last rows that the other process wrote.
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        seen.AddRange((await Log.ReadAsync("expo", seen[^1].Position, 1_000, Cancellation)).Events);
        Assert.Equal(expected.Order(), seen.Select(e => e.EventId).Order());
        Assert.Equal(seen.Select(e => e.Position), seen.Select(e => e.Position).Distinct().Order());

        async Task WriteAsync(ITallyLog log)
        {
            for (var i = 0; i < 40; i++)
            {
                var rows = Enumerable.Range(0, 1 + (i % 3)).Select(_ => SampleScanLogRows.Create()).ToList();
                await Task.WhenAll(rows.Select(log.AppendAsync));
                rows.ForEach(row => expected.Add(row.Scan.EventId));
            }
        }
    }

    [Fact]
    public async Task FillTail_AfterARestart_LoadsTheRowsOfTheLastDay()
    {
        var old = (await Log.AppendAsync(SampleScanLogRows.Create()))!.Value;
        Storage.Clock.Advance(TimeSpan.FromDays(2));
        var recent = await Task.WhenAll(
            Enumerable.Range(0, 1_001).Select(_ => Log.AppendAsync(SampleScanLogRows.Create()))
        );
        await Log.AppendAsync(SampleScanLogRows.Create(campaign: "gala"));
        Storage.Restart();

        await Log.FillTailAsync("expo");

        var tail = Log.GetTail("expo");
        Assert.Equal(recent.Order(), tail.Read(old, 2_000)!.Events.Select(logged => (long?)logged.Position));
        Assert.Null(tail.Read(old - 1, 2_000));
    }

    [Fact]
    public async Task ReadLocalCache_RowOfAnotherProcessWithoutGossip_ReturnsItAfterTheLag()
    {
        var cursor = (await Log.AppendAsync(SampleScanLogRows.Create()))!.Value;
        var position = await Storage.GetServiceOfAnotherProcess<ITallyLog>().AppendAsync(SampleScanLogRows.Create());

        Storage.Clock.Advance(LogTailCache.MaxLocalLag);

        var page = await Log.ReadFromAsync(LogSource.LocalCache, "expo", cursor, 10);
        Assert.Equal(position, Assert.Single(page.Events).Position);
    }

    [Fact]
    public async Task ReadLocalCache_AfterGossipOfOnlyTheLastRow_ReturnsAllRowsWithoutDelay()
    {
        var other = Storage.GetServiceOfAnotherProcess<ITallyLog>();
        var cursor = (await Log.AppendAsync(SampleScanLogRows.Create()))!.Value;
        var lost = (await other.AppendAsync(SampleScanLogRows.Create()))!.Value;
        var last = (await other.AppendAsync(SampleScanLogRows.Create()))!.Value;

        Log.GetTail("expo").Announce((await other.ReadAsync("expo", lost, 10, Cancellation)).Events);

        var page = await Log.ReadFromAsync(LogSource.LocalCache, "expo", cursor, 10);
        Assert.Equal([lost, last], page.Events.Select(logged => logged.Position));
    }

    [Fact]
    public async Task DeleteBefore_OldRows_KeepsEachCertificatesNewestRow()
    {
        var certificates = Enumerable.Range(0, 3).Select(_ => Guid.NewGuid()).ToList();
        foreach (
            var (certificate, number) in certificates.SelectMany(certificate =>
                Enumerable.Range(1, 4).Select(number => (certificate, number))
            )
        )
        {
            // Without counts, the row is not a passage, which retention would keep.
            var row = SampleScanLogRows.Create(certificate, number, campaign: number % 2 == 0 ? "expo" : "gala");
            await Log.AppendAsync(row with { Counts = null });
        }

        await Log.AppendAsync(SampleScanLogRows.Create(number: null));
        Storage.Clock.Advance(TimeSpan.FromDays(1));
        await Log.AppendAsync(SampleScanLogRows.Create(certificates[0], 5));

        Assert.Equal(
            1 + 4 + 3 + 3,
            await Storage
                .GetService<LogRetentionStore>()
                .DeleteBeforeAsync(Storage.Clock.GetUtcNow(), SampleScans.GetRules(), Cancellation)
        );

        Storage.Restart();
        Assert.Equal(
            certificates.Skip(1).Append(certificates[0]),
            (await Log.ReadAsync("expo", 0, 100, Cancellation)).Events.Select(e => e.CertificateId)
        );
        Assert.Empty((await Log.ReadAsync("gala", 0, 100, Cancellation)).Events);
        Assert.Equal(
            0,
            await Storage
                .GetService<LogRetentionStore>()
                .DeleteBeforeAsync(Storage.Clock.GetUtcNow(), SampleScans.GetRules(), Cancellation)
        );
    }
}
