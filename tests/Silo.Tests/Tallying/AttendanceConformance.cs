using Actors.Silo.Tests.Storage;
using Actors.Webhooks;

namespace Actors.Silo.Tests.Tallying;

public abstract class AttendanceConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private AttendanceStore Store => Storage.Service<AttendanceStore>();

    private AttendanceIndex Index => Storage.Service<AttendanceIndex>();

    [Fact]
    public async Task AttendeeLists_ReflectSavedScannedAndReplacedCertificates()
    {
        var zoe = await SaveAsync(Guid.NewGuid(), new("nom", "Müller"), new("prénom", "Zoé"), new("ville", "Besançon"));
        await SaveAsync(Guid.NewGuid(), new TextPair("plate", "AB-123"));
        var first = await ScanAsync(zoe, TallyEventType.Seen);
        var again = await ScanAsync(zoe, TallyEventType.Seen);

        Assert.Equal(["AB-123 expected", "Zoé Müller inside"], await ListAsync(new()));
        Assert.Equal(["Zoé Müller inside"], await ListAsync(new("besancon ZOE a12", "firstEntry"), "inside"));
        Assert.Equal(
            again.EventId,
            Assert.Single((await Store.ListConflictsAsync("expo", new(), Cancel)).Items).EventId
        );

        await ScanAsync(zoe, TallyEventType.Resolve, again.EventId);
        for (var scan = 0; scan <= 2 * VisitState.MaxHistoryEntries; scan++)
        {
            await ScanAsync(zoe, scan % 2 == 0 ? TallyEventType.Exit : TallyEventType.Seen);
        }

        var replacement = Guid.NewGuid();
        await Store.SaveReplacementAsync(zoe, replacement, Cancel);
        await SaveAsync(replacement, new TextPair("name", "Zoé"));

        Assert.Equal(["Zoé left"], await ListAsync(new(), AttendanceStore.CameFilter, zoe));
        Assert.Empty((await Store.ListConflictsAsync("expo", new(), Cancel)).Items);
        var attendee = Assert.Single(await ExportAsync());
        Assert.Equal((replacement, first.Time, "North"), (attendee.Uuid, attendee.FirstEntry, attendee.Gate));
        var counts = await Store.CountAsync("expo", Cancel);
        Assert.Equal((2, 1, 1), (counts.People, counts.Came, Assert.Single(counts.FirstEntries).Count));
        Assert.Equal(["seat"], await Store.ListMetadataNamesAsync("expo", Cancel));
        Assert.Empty(await Store.FindAsync("gala", [zoe], Cancel));
    }

    [Theory]
    [InlineData("expected")]
    [InlineData("inside")]
    [InlineData("left")]
    public async Task FirstEntry_TicketIsReplaced_RaisesOneWebhookEvent(string status)
    {
        var (lost, replacement) = (await SaveAsync(Guid.NewGuid()), await SaveAsync(Guid.NewGuid()));
        var entry = status == "expected" ? null : await ScanAsync(lost, TallyEventType.Seen);
        await ScanAsync(lost, status == "left" ? TallyEventType.Exit : TallyEventType.Resolve);
        await Store.SaveReplacementAsync(lost, replacement, Cancel);
        await ScanAsync(replacement, TallyEventType.Seen, status == "inside" ? entry!.EventId : null);
        await Store.SaveReplacementAsync(replacement, Guid.NewGuid(), Cancel);

        Assert.Single(
            (await Storage.Service<TallyEvents>().ReadAsync(0, long.MaxValue, limit: 9, TimeSpan.Zero, Cancel)).Events
        );
    }

    [Fact]
    public async Task Update_ByTwoProcessesInManyBatches_ListsEachAttendeeOnce()
    {
        var certificates = await SaveManyAsync(1_001);
        await Task.WhenAll(certificates.Select(certificate => ScanAsync(certificate, TallyEventType.Seen)));

        await Task.WhenAll(UpdateAsync(Storage.ServiceInAnotherProcess<AttendanceIndex>()), UpdateAsync(Index));

        Assert.Equal(certificates.Order(), (await ExportAsync()).Select(attendee => attendee.Uuid).Order());
    }

    [Fact]
    public async Task TryCatchUp_LargeBacklog_IndexesNothingAndReturnsFalse()
    {
        await SaveManyAsync(AttendanceIndex.MaxCatchUpBacklog + 1);

        Assert.False(await Index.TryCatchUpAsync("expo", TimeSpan.Zero, Cancel));

        Assert.Equal(0, (await Store.CountAsync("expo", Cancel)).People);
    }

    [Fact]
    public async Task Update_CertificateIsEditedBeforeItsBatch_StillListsIt()
    {
        await SaveManyAsync(30);
        var edited = await SaveAsync(Guid.NewGuid());
        var update = await Index.StartUpdateAsync("expo", Cancel);
        Assert.False(await Index.RunBatchAsync(update, TimeSpan.Zero, Cancel));

        await RenameAsync(edited, "Grace");

        Assert.True(await Index.RunBatchAsync(update, TimeSpan.Zero, Cancel));
        Assert.Equal(31, (await Store.CountAsync("expo", Cancel)).People);
    }

    [Fact]
    public async Task Update_CertificateIsScannedAgainAfterItsBatch_LeavesThatScanForTheNextUpdate()
    {
        var first = await SaveAsync(Guid.NewGuid(), new TextPair("name", "Grace"));
        await SaveManyAsync(30);
        var update = await Index.StartUpdateAsync("expo", Cancel);
        Assert.False(await Index.RunBatchAsync(update, TimeSpan.Zero, Cancel));

        await ScanAsync(first, TallyEventType.Seen);

        Assert.True(await Index.RunBatchAsync(update, TimeSpan.Zero, Cancel));
        Assert.Equal(["Grace inside"], await ListAsync(new("grace")));
    }

    [Fact]
    public async Task Backlog_AfterAChangeAndAScan_ReportsTheCampaignUntilItIsIndexed()
    {
        var backlog = Storage.Service<AttendanceBacklog>();
        var certificate = await SaveAsync(Guid.NewGuid());
        Assert.Equal("expo", Assert.Single(await backlog.ListOutdatedCampaignsAsync(Cancel)));
        await UpdateAsync(Index);
        Assert.Empty(await backlog.ListOutdatedCampaignsAsync(Cancel));

        await ScanAsync(certificate, TallyEventType.Seen);

        Assert.Equal("expo", Assert.Single(await backlog.ListOutdatedCampaignsAsync(Cancel)));
        await UpdateAsync(Index);
        Assert.Empty(await backlog.ListOutdatedCampaignsAsync(Cancel));
    }

    [Fact]
    public async Task IsBurst_HighScanRate_IsTrueForALimitedTime()
    {
        var backlog = Storage.Service<AttendanceBacklog>();
        var bursts = new ScanBurstDetector(backlog, Storage.Clock);
        var quarterSecond = TimeSpan.FromMilliseconds(250);
        const int BurstSize = ScanBurstDetector.ScansPerSecond / 4;
        await SaveAsync(Guid.NewGuid());
        Assert.False(await IsBurstAfterAsync(scans: 0, TimeSpan.Zero));

        Assert.False(await IsBurstAfterAsync(BurstSize - 1, quarterSecond));
        Assert.True(await IsBurstAfterAsync(BurstSize, quarterSecond));
        Assert.False(await IsBurstAfterAsync(scans: 0, quarterSecond));
        Assert.True(await IsBurstAfterAsync(BurstSize, quarterSecond));
        Assert.False(await IsBurstAfterAsync(10 * ScanBurstDetector.ScansPerSecond, ScanBurstDetector.MaxDuration));

        async Task<bool> IsBurstAfterAsync(int scans, TimeSpan period)
        {
            await Task.WhenAll(Enumerable.Range(0, scans).Select(_ => ScanAsync(Guid.NewGuid(), TallyEventType.Seen)));
            Storage.Clock.Advance(period);
            var head = await backlog.GetHeadAsync(Cancel);
            return await bursts.IsBurstAsync(head.Position, Cancel);
        }
    }

    [Fact]
    public async Task Export_AttendeeIsRenamedWhileItIsRead_HasEachCheckedInAttendeeOnceByName()
    {
        var zoe = await SaveAsync(Guid.NewGuid(), new TextPair("name", "Zoé"));
        await SaveAsync(Guid.NewGuid(), new TextPair("name", "Absent"));
        await ScanAsync(await SaveAsync(Guid.NewGuid(), new TextPair("name", "Émile")), TallyEventType.Seen);
        await ScanAsync(zoe, TallyEventType.Seen);
        await UpdateAsync(Index);
        using var snapshot = await Store.GetCheckedInAsync("expo", Cancel);

        await RenameAsync(zoe, "Ada");
        await UpdateAsync(Index);

        var attendees = snapshot.Read(Cancel).ToList();
        Assert.Equal(["Émile", "Zoé"], attendees.Select(attendee => attendee.Name));
        Assert.All(attendees, attendee => Assert.Equal(new TextPair("seat", "A 12"), Assert.Single(attendee.Metadata)));
    }

    [Fact]
    public async Task Readers_AreMigratedFromGrainState_WithTheirLastContactTime()
    {
        var (campaigns, contact) = (
            Storage.Service<CampaignStore>(),
            new ReaderContact(Guid.NewGuid(), "", Storage.Clock.GetUtcNow(), Unsent: 3)
        );
        await using var connection = await Storage.Service<OrleansDatabase>().Source.OpenConnectionAsync(Cancel);
        await using var insert = connection.CreateCommand();
        insert.CommandText = $$"""
            INSERT INTO grain_state VALUES ('actors', 'reader', 0, 0, 'reader:{{contact.Reader:N}}',
                '{"Campaign":"expo","Name":"gala","ReadableMetadata":[]}', 1)
            """;
        await insert.ExecuteNonQueryAsync(Cancel);
        await Storage.Service<ListMigration>().StartingAsync(Cancel);
        await campaigns.SaveContactsAsync("expo", [contact]);
        await campaigns.SaveContactsAsync("expo", [contact with { At = contact.At.AddSeconds(-1), Unsent = null }]);

        Assert.Equal(contact.Reader, Assert.Single(await campaigns.ListReadersAsync("expo", Cancel)).Id);
        Assert.Empty(await campaigns.ListReadersAsync("gala", Cancel));
        Assert.Equal(contact, Assert.Single(await campaigns.ListContactsAsync("expo", Cancel)));
    }

    [Fact]
    public async Task Migration_OneStateIsUnreadable_ListsTheOtherCampaigns()
    {
        await using var connection = await Storage.Service<OrleansDatabase>().Source.OpenConnectionAsync(Cancel);
        await using var insert = connection.CreateCommand();
        insert.CommandText = """
            INSERT INTO grain_state VALUES ('actors', 'campaign', 0, 0, 'campaign:damaged', 'damaged', 1),
                ('actors', 'campaign', 0, 0, 'campaign:expo',
                    '{"Name":"Expo","Capacity":5,"Keys":[{"CreatedAt":"1970-01-01T00:00:00Z"}]}', 1)
            """;
        await insert.ExecuteNonQueryAsync(Cancel);

        await Storage.Service<ListMigration>().StartingAsync(Cancel);

        var listed = Assert.Single(await Storage.Service<CampaignStore>().ListAsync(Cancel));
        Assert.Equal(new CampaignLine("expo", "Expo", 5, DateTimeOffset.UnixEpoch), listed);
    }

    [Fact]
    public async Task PutReader_OlderVersion_IsIgnored()
    {
        var campaigns = Storage.Service<CampaignStore>();
        var reader = new ReaderInfo("expo", "A", [], Tally: true, OfflineRoster: false, null, null, Id: Guid.NewGuid());

        await campaigns.PutReaderAsync(reader, version: 1, Cancel);
        await campaigns.PutReaderAsync(reader with { Name = "C" }, version: 3, Cancel);
        await campaigns.PutReaderAsync(reader with { Name = "B" }, version: 2, Cancel);

        Assert.Equal("C", Assert.Single(await campaigns.ListReadersAsync("expo", Cancel)).Name);
    }

    [Fact]
    public async Task ListCampaignsAndReaders_WithUnreadableGrainState_StillSucceeds()
    {
        var campaigns = Storage.Service<CampaignStore>();
        await using var connection = await Storage.Service<OrleansDatabase>().Source.OpenConnectionAsync(Cancel);
        await using var insert = connection.CreateCommand();
        insert.CommandText = """
            INSERT INTO grain_state VALUES ('actors', 'campaign', 0, 0, 'campaign:expo', 'damaged', 1),
                ('actors', 'reader', 0, 0, 'reader:damaged', '["expo"', 1)
            """;
        await insert.ExecuteNonQueryAsync(Cancel);

        var exception = await Record.ExceptionAsync(async () =>
        {
            Assert.Empty(await campaigns.ListAsync(Cancel));
            Assert.Empty(await campaigns.ListReadersAsync("expo", Cancel));
        });

        Assert.Null(exception);
    }

    private async Task<IEnumerable<string>> ListAsync(ListQuery query, string? status = null, Guid? certificate = null)
    {
        Assert.True(await Index.TryCatchUpAsync("expo", TimeSpan.Zero, Cancel));
        return (await Store.ListAsync("expo", query, status, certificate, Cancel)).Items.Select(line =>
            $"{line.Name} {line.Status}"
        );
    }

    /// <summary>Updates the attendance index batch by batch until it is current, as the background job does.</summary>
    private static async Task UpdateAsync(AttendanceIndex index)
    {
        var update = await index.StartUpdateAsync("expo", Cancel);
        var isFinished = false;
        while (!isFinished)
        {
            isFinished = await index.RunBatchAsync(update, TimeSpan.Zero, Cancel);
        }
    }

    private async Task<List<CheckedInAttendee>> ExportAsync()
    {
        using var snapshot = await Store.GetCheckedInAsync("expo", Cancel);
        return [.. snapshot.Read(Cancel)];
    }

    private Task<Guid[]> SaveManyAsync(int count) =>
        Task.WhenAll(Enumerable.Range(0, count).Select(_ => SaveAsync(Guid.NewGuid(), new TextPair("name", "Ada"))));

    private async Task RenameAsync(Guid id, string name)
    {
        var certificates = Storage.Service<CertificateStore>();
        var stored = (await certificates.FindAsync(id)).State!;
        await certificates.SaveAsync(stored with { Data = [new("name", name)], Version = 2 }, "ABCD1234");
    }

    private async Task<Guid> SaveAsync(Guid id, params TextPair[] data)
    {
        await Storage
            .Service<CertificateStore>()
            .SaveAsync(
                new(id, "expo", [.. data], [new("seat", "A 12")], null, null, 1, Revoked: false, "AC1:"),
                "ABCD1234"
            );
        return id;
    }

    private async Task<Scan> ScanAsync(Guid certificate, TallyEventType type, Guid? related = null)
    {
        var known = await Storage.Service<CertificateStore>().FindAsync(certificate);
        var time = Storage.Clock.GetUtcNow().AddMinutes(known.Number);
        var scan = new Scan(
            Guid.NewGuid(),
            Guid.NewGuid(),
            "Marie",
            "expo",
            time,
            type,
            related,
            Offline: true,
            Gate: "North"
        );
        var decision = VisitRules.Decide(known.State, known.Visit, scan);
        await Storage
            .Service<ITallyLog>()
            .AppendAsync(
                new TallyRow(certificate, known.Number + 1, scan, decision.Result, decision.Next ?? known.Visit)
            );
        return scan;
    }
}
