using Actors.Privacy;

namespace Actors.Tallying.Tests.Stores;

// Tests the journal of imports, and deleted certificates.
public abstract partial class CertificateStoreConformance<THarness>
{
    private readonly Guid _importId = Guid.NewGuid();

    private ImportJournalStore Journal => Storage.GetService<ImportJournalStore>();

    private TicketUsageStore Usages => Storage.GetService<TicketUsageStore>();

    [Fact]
    public async Task Journal_AfterAWeek_ForgetsTheImportAndTheOldValues()
    {
        await RecordImportAsync();
        await Journal.DeleteObsoleteAsync(Cancellation);
        Assert.Single(await Journal.ListAddedAsync(_importId, Cancellation));
        Assert.Equal([_certificateId], await Journal.ListChangedAsync(_importId, Cancellation));

        Storage.Clock.Advance(TimeSpan.FromDays(ImportJournalStore.RetentionDays));
        Assert.Null(await Journal.FindAsync("expo", Cancellation));
        await Journal.DeleteObsoleteAsync(Cancellation);

        Assert.Empty(await Journal.ListAddedAsync(_importId, Cancellation));
        Assert.Null((await ReadUsageAsync()).BeforeImport);
    }

    [Fact]
    public async Task Journal_WhileTheAnonymisationIsPostponed_IsKept()
    {
        await RecordImportAsync();
        var postponed = new CampaignLifecycle(PostponedUntil: Storage.Clock.GetUtcNow().AddDays(30));
        await Storage.GetService<CampaignLifecycleStore>().SaveAsync("expo", postponed, Cancellation);

        Storage.Clock.Advance(TimeSpan.FromDays(29));
        await Journal.DeleteObsoleteAsync(Cancellation);
        Assert.NotNull(await Journal.FindAsync("expo", Cancellation));
        Assert.NotNull((await ReadUsageAsync()).BeforeImport);

        Storage.Clock.Advance(TimeSpan.FromDays(1));
        await Journal.DeleteObsoleteAsync(Cancellation);
        Assert.Null((await ReadUsageAsync()).BeforeImport);
    }

    [Fact]
    public async Task Journal_OldValues_AreFoundByADataRequestAndErasedWithTheTicket()
    {
        var ticket = (await RecordImportAsync()).Ticket;
        var records = Storage.GetService<AttendeeRecordStore>();
        await Store.SaveAsync(ticket with { Revision = 11, Data = [] }, "ABCD1234");
        Assert.Equal(
            [_certificateId],
            await records.SearchAsync(new PersonMatch("Lovelace"), Cancellation).ToListAsync(Cancellation)
        );
        Assert.Empty(await records.SearchAsync(new PersonMatch("Byron"), Cancellation).ToListAsync(Cancellation));
        var export = AttendeeExport.Create(
            await records.ReadChainAsync(_certificateId, Cancellation),
            rows: [],
            messages: []
        );
        Assert.Contains(export.SelectMany(section => section.Items).SelectMany(fields => fields), field =>
            field.Value is "Lovelace"
        );

        await Store.SaveAsync(ticket.WithoutPersonalData() with { Revision = 12, Erased = true }, "ABCD1234");

        Assert.Null((await ReadUsageAsync()).BeforeImport);
    }

    [Fact]
    public async Task Journal_TicketThatLeftItsBooking_IsFoundToEraseItsFormerBuyer()
    {
        var ticket = (await RecordImportAsync()).Ticket;
        await Store.SaveAsync(ticket with { Revision = 11, Booking = null }, "ABCD1234");
        var bookings = Storage.GetService<BookingStore>();

        var former = Assert.Single(
            await Storage
                .GetService<BuyerCopyStore>()
                .ReadFormerBuyersAsync(TextFilter.None, ticket.Booking!.Id, Cancellation)
                .ToListAsync(Cancellation)
        );
        await bookings.EraseFormerBuyerAsync(former.Certificate, Cancellation);

        Assert.Empty((await ReadUsageAsync()).BeforeImport!.Usage.Ticket.Booking!.BuyerName);
    }

    [Fact]
    public async Task Journal_Undone_RestoresTheBaseline()
    {
        var before = await RecordImportAsync();
        await Journal.FinishAsync(_importId, Cancellation);
        await Journal.SetStateAsync(_importId, ImportState.Undone, Cancellation);
        Assert.True(await Journal.FindAsync("expo", Cancellation) is { State: ImportState.Applied, ResumeKey: null });

        await Journal.SetStateAsync(_importId, ImportState.Undoing, Cancellation);
        await Journal.SettleAsync(_importId, [before with { Baseline = "{}" }], Cancellation);
        await Journal.SetStateAsync(_importId, ImportState.Undone, Cancellation);

        Assert.True(await ReadUsageAsync() is { Baseline: "{}", BeforeImport: null });
        Assert.Equal(ImportState.Undone, (await Journal.FindAsync("expo", Cancellation))!.State);
    }

    [Fact]
    public async Task Save_TicketBackWithItsFormerHolder_IsNoLongerTransferred()
    {
        var (imported, returned) = (Guid.NewGuid(), Guid.NewGuid());
        await Storage.ContinueTicketAsync(_certificateId, imported, isTransfer: true);
        var former = (await Store.FindAsync(_certificateId)).Content!;
        var lineage = new TicketLineage(_certificateId, _certificateId, Ordinal: 2);

        await Store.SaveAsync(former with { Id = returned, Lineage = lineage }, "ABCD1234");

        var tickets = Storage.GetService<TicketStore>();
        Assert.Equal(lineage, (await Store.FindAsync(returned)).Content!.Lineage);
        Assert.False(await tickets.IsTransferredAsync(_certificateId, Cancellation));
        Assert.True(await tickets.IsTransferredAsync(imported, Cancellation));
        Assert.Equivalent(
            new[] { _certificateId, imported },
            await Usages.ListReplacedAsync([returned], Cancellation),
            strict: true
        );
        Assert.Equal([returned], await Usages.ListSuccessorsAsync([imported], Cancellation));
        var selected = await Usages.ListSelectedAsync([imported, returned], Cancellation);
        Assert.Equal([imported], selected.Where(ticket => ticket.IsReplaced).Select(ticket => ticket.Certificate));
    }

    [Fact]
    public async Task Save_Deletion_ReleasesTheBarcodeAndLeavesTheList()
    {
        var ticket = (await RecordImportAsync()).Ticket;
        Assert.Single(await ListAsync());
        Assert.Equal(1, (await Storage.GetService<TicketCountStore>().CountByTypeAsync("expo", Cancellation))["vip"]);

        var deleted = CertificateEdits.Delete(ticket, Storage.Clock.GetUtcNow()) with { Revision = 11 };
        await Store.SaveAsync(deleted, "ABCD1234", hadBarcodes: true);

        Assert.Empty(await ListAsync());
        Assert.Empty(await Usages.ListWithMailAsync([_certificateId], Cancellation));
        Assert.Null(await Storage.GetService<BarcodeStore>().FindOwnerAsync("expo", ticket.Barcodes![0], Cancellation));

        async Task<ImmutableArray<Guid>> ListAsync()
        {
            await Storage.GetService<AttendanceIndex>().TryCatchUpAsync("expo", Cancellation);
            var filter = new AttendeeFilter(EntryRules.CreateDefault("UTC"), Storage.Clock.GetUtcNow());
            return await Usages.ListMatchingAsync("expo", search: null, filter, Cancellation);
        }
    }

    private async Task<TicketUsage> ReadUsageAsync() =>
        (await Usages.ReadAsync("expo", [_certificateId], Cancellation))[_certificateId];

    private async Task<TicketUsage> RecordImportAsync()
    {
        var ticket = CreateCertificate(_certificateId, 10) with
        {
            Data = [new("name", "Lovelace")],
            Type = "vip",
            Booking = new(Guid.NewGuid(), "A", "Byron"),
            Barcodes = [new("hash", IsGuessable: false)],
        };
        await Store.SaveAsync(ticket, "ABCD1234");
        var found = await ReadUsageAsync();
        await Journal.StartAsync("expo", _importId, new ImportedSettings([]), "file", Cancellation);
        await Journal.AddBatchAsync(
            "expo",
            _importId,
            [Guid.NewGuid()],
            [TicketBeforeImport.Create(ImportAction.Update, found, ticket)],
            Cancellation
        );
        return found;
    }
}
