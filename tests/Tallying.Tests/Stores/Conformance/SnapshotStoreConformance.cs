namespace Actors.Tallying.Tests.Stores;

public abstract class SnapshotStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "expo";

    private readonly Guid _ticket = Guid.NewGuid();

    private SnapshotStore Store => Storage.GetService<SnapshotStore>();

    private DateTimeOffset Now => Storage.GetService<TimeProvider>().GetUtcNow();

    [Fact]
    public async Task Read_EmptyCampaignNextToAnother_ReturnsNothing()
    {
        await SaveAsync(_ticket);
        await new SampleScans(Storage).EnterAsync(_ticket);

        Assert.Equal(new SnapshotCursors(0, 0), await Store.GetCursorsAsync("gala", Cancellation));
        Assert.Empty((await Store.ReadScansAsync("gala", long.MaxValue, Cancellation)).ByCertificate);
        Assert.Empty(
            Assert.Single(
                await Store.ReadCertificatesAsync("gala", ShownDetails.None, Cancellation).ToListAsync(Cancellation)
            )
        );
    }

    [Fact]
    public async Task ReadScans_WritesAfterTheCursor_AreLeftToTheLog()
    {
        var scans = new SampleScans(Storage);
        var entry = await scans.EnterAsync(_ticket);
        var cursors = await Store.GetCursorsAsync(Campaign, Cancellation);
        var undo = await scans.UndoAsync(entry);
        await Storage.GetService<PassageStore>().RemoveFromIndexAsync(entry.Scan.EventId);
        var later = await scans.EnterAsync(_ticket);

        var read = await Store.ReadScansAsync(Campaign, cursors.Log, Cancellation);
        var following = await Storage.GetService<ITallyLog>().ReadAsync(Campaign, cursors.Log, 10, Cancellation);

        Assert.Equal(entry.Scan with { Offline = false, Gate = null }, Assert.Single(read.ByCertificate[_ticket]));
        Assert.Equal([undo.Scan.EventId, later.Scan.EventId], following.Events.Select(logged => logged.EventId));
    }

    [Fact]
    public async Task ReadScans_MoreThanAPageOfRefusals_ReturnsTheOtherEventsAndTheConflicts()
    {
        var scans = new SampleScans(Storage);
        var first = await scans.EnterAsync(_ticket);
        await Task.WhenAll(Enumerable.Range(0, SnapshotStore.RowsPerRead).Select(_ => AppendRefusalAsync()));
        var second = await scans.EnterAsync(_ticket);
        var resolution = await scans.ResolveAsync(second);
        var exit = await scans.ExitAsync(_ticket);
        TallyRow[] expected = [first, second, resolution, exit, await scans.UndoAsync(exit)];

        var read = await Store.ReadScansAsync(Campaign, long.MaxValue, Cancellation);

        Assert.Equal(
            expected.Select(row => row.Scan.EventId).Order(),
            Assert.Single(read.ByCertificate).Value.Select(scan => scan.EventId).Order()
        );
        Assert.Equal(_ticket, Assert.Single(read.Conflicts));
    }

    [Fact]
    public async Task ReadCertificates_OneChangesBetweenPages_ReturnsItWithItsNewContent()
    {
        await Task.WhenAll(Enumerable.Range(0, SnapshotStore.RowsPerRead).Select(_ => SaveAsync(Guid.NewGuid())));
        await SaveAsync(_ticket);

        var read = new List<ReaderCertificate>();
        await foreach (var page in Store.ReadCertificatesAsync(Campaign, ShownDetails.None, Cancellation))
        {
            read.AddRange(page);
            await SaveAsync(_ticket, revision: 2);
        }

        Assert.Equal(SnapshotStore.RowsPerRead + 1, read.Count);
        Assert.Equal((_ticket, 2L), (read[^1].Id, read[^1].Revision));
        Assert.Equal(new TextPair("key", "Zoé \"Ω\" \n"), Assert.Single(read[^1].Data));
    }

    [Fact]
    public async Task AreRecent_AfterChangesOrARestore_IsFalse()
    {
        var scans = new SampleScans(Storage);
        var cursors = await Store.GetCursorsAsync(Campaign, Cancellation);
        await SaveAsync(_ticket);
        await scans.EnterAsync(_ticket);
        Assert.True(await AreRecentAsync(cursors, includesScans: true));
        Assert.False(await AreRecentAsync(cursors with { Log = long.MaxValue }, includesScans: true));
        Assert.False(await AreRecentAsync(cursors with { Feed = long.MaxValue }, includesScans: true));

        await scans.ExitAsync(_ticket);
        Assert.False(await AreRecentAsync(cursors, includesScans: true));
        Assert.True(await AreRecentAsync(cursors, includesScans: false));

        await SaveAsync(Guid.NewGuid());
        Assert.False(await AreRecentAsync(cursors, includesScans: false));
    }

    [Theory]
    [InlineData(-72, -48, false, false)]
    [InlineData(-48, -48, true, false)]
    [InlineData(-48, -12, false, true)]
    [InlineData(48, -48, false, true)]
    [InlineData(48, -48, true, true)]
    [InlineData(null, -48, false, true)]
    [InlineData(-48, null, false, true)]
    public async Task ReadKept_MovedTicket_StaysUntilADayAfterItsLatestEnd(
        int? firstHours,
        int? laterHours,
        bool revoked,
        bool isKept
    )
    {
        await SaveAsync(Guid.NewGuid(), sessionEnd: Now.AddDays(-7));
        await SaveAsync(_ticket, revision: 1, Now + (firstHours * TimeSpan.FromHours(1)));
        await SaveAsync(_ticket, revision: 2, Now + (laterHours * TimeSpan.FromHours(1)), revoked);

        var cursors = await Store.GetCursorsAsync(Campaign, Cancellation);
        var kept = await Store.ReadKeptCertificatesAsync(
            Campaign,
            cursors.PrunedBefore!.Value,
            ShownDetails.None,
            Cancellation
        );

        Assert.Equal(isKept ? [_ticket] : Array.Empty<Guid>(), kept.Keys);
    }

    [Fact]
    public async Task ReadKept_MoreThanAPageInOneSession_ReturnsAll()
    {
        var end = Now.AddDays(1);
        await SaveAsync(_ticket);
        await Task.WhenAll(
            Enumerable.Range(0, SnapshotStore.RowsPerRead + 1).Select(_ => SaveAsync(Guid.NewGuid(), sessionEnd: end))
        );

        var kept = await Store.ReadKeptCertificatesAsync(Campaign, Now, ShownDetails.None, Cancellation);

        Assert.Equal(SnapshotStore.RowsPerRead + 2, kept.Count);
    }

    [Fact]
    public async Task HasRevivals_IsTrueOnlyAfterAPrunedTicketHasMoved_WhoseScansAreReadAgain()
    {
        var other = Guid.NewGuid();
        var scans = new SampleScans(Storage);
        await SaveAsync(_ticket, revision: 1, Now.AddDays(-7));
        var entry = await scans.EnterAsync(_ticket);
        await scans.EnterAsync(other);
        var cursors = await Store.GetCursorsAsync(Campaign, Cancellation);
        await scans.ExitAsync(_ticket);
        await SaveAsync(other, revision: 1, Now.AddDays(1));
        await SaveAsync(other, revision: 2, Now.AddDays(7));
        Assert.False(await Store.HasRevivalsSinceAsync(Campaign, cursors, Cancellation));

        await SaveAsync(_ticket, revision: 2, Now.AddDays(7));

        Assert.True(await Store.HasRevivalsSinceAsync(Campaign, cursors, Cancellation));
        var read = await Store.ReadScansOfAsync(Campaign, [_ticket], cursors.Log, Cancellation);
        Assert.Equal(entry.Scan.EventId, Assert.Single(Assert.Single(read.ByCertificate).Value).EventId);
    }

    private Task<bool> AreRecentAsync(SnapshotCursors cursors, bool includesScans) =>
        Store.AreRecentAsync(Campaign, cursors, includesScans, maxChanges: 1, Cancellation);

    private async Task AppendRefusalAsync()
    {
        var row = SampleScanLogRows.Create();
        var refusal = row.Scan with { Type = TallyEventType.Seen, Answer = ScanAnswer.Duplicate };
        await Storage.GetService<ITallyLog>().AppendAsync(row with { Scan = refusal });
    }

    private async Task SaveAsync(Guid id, long revision = 1, DateTimeOffset? sessionEnd = null, bool revoked = false)
    {
        var certificate = new CertificateInfo(
            id,
            Campaign,
            [new TextPair("key", "Zoé \"Ω\" \n")],
            [new TextPair("email", "zoe@example.org"), new TextPair("reference", " "), new TextPair("seat", "A2")],
            ValidityStart: null,
            ValidityEnd: sessionEnd,
            Version: 1,
            revoked,
            "AC1:…",
            revision,
            SessionId: sessionEnd is null ? null : Guid.AllBitsSet
        );
        await Storage.GetService<CertificateStore>().SaveAsync(certificate, "ABCD1234");
    }
}
