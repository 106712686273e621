using Actors.Silo.Tests.Storage;
using Actors.Webhooks;

namespace Actors.Silo.Tests.Tallying;

public abstract class AttendanceConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private AttendanceStore Store => Storage.Service<AttendanceStore>();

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
        var attendee = (await Store.ReadCheckedInAsync("expo", Cancel).SingleAsync(Cancel)).Line;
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
        await Task.WhenAll(
            Enumerable
                .Range(0, 1_001)
                .Select(async _ =>
                    await ScanAsync(await SaveAsync(Guid.NewGuid(), new TextPair("name", "Ada")), TallyEventType.Seen)
                )
        );

        await Task.WhenAll(
            Storage.ServiceInAnotherProcess<AttendanceIndex>().UpdateAsync("expo", TimeSpan.Zero, Cancel),
            ListAsync(new())
        );

        Assert.Equal(1_001, await Store.ReadCheckedInAsync("expo", Cancel).CountAsync(Cancel));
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
        await Storage.Service<AttendanceIndex>().UpdateAsync("expo", TimeSpan.Zero, Cancel);
        return (await Store.ListAsync("expo", query, status, certificate, Cancel)).Items.Select(line =>
            $"{line.Name} {line.Status}"
        );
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
