namespace Actors.Tallying.Tests.Stores;

public abstract partial class CertificateStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateTimeOffset s_validityStart = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly Guid _certificateId = Guid.NewGuid();

    private CertificateStore Store => Storage.GetService<CertificateStore>();

    [Fact]
    public async Task Find_UnknownCertificate_ReturnsEmptyState()
    {
        var found = await Store.FindAsync(_certificateId);

        Assert.Equal((null, 0), (found.Content, found.LastSequenceNumber));
        Assert.Empty(found.State!.Zones);
    }

    [Fact]
    public async Task Find_AfterSaveAndScans_ReturnsTheCertificateAndLatestState()
    {
        Assert.True(await Store.SaveAsync(CreateCertificate(_certificateId, 10), "ABCD1234"));
        var row = SampleScanLogRows.Create(_certificateId, number: 2);
        await Storage.GetService<ITallyLog>().AppendAsync(SampleScanLogRows.Create(_certificateId, number: 1));
        await Storage.GetService<ITallyLog>().AppendAsync(row);
        Storage.Restart();

        var found = await Store.FindAsync(_certificateId);

        Assert.Equal(ToJson(CreateCertificate(_certificateId, 10)), ToJson(found.Content!));
        Assert.Equal((2, ColumnTypes.ToJson(row.State)), (found.LastSequenceNumber, ColumnTypes.ToJson(found.State)));
    }

    [Fact]
    public async Task TicketTimes_ListOnlyChangeableCertificatesWithDates()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var times = Storage.GetService<TicketTimesStore>();
        var dated = CreateCertificate(_certificateId, 10);
        await Store.SaveAsync(dated, "ABCD1234");
        await Store.SaveAsync(dated with { Id = Guid.NewGuid(), ValidityStart = null }, "ABCD1235");
        await Store.SaveAsync(dated with { Id = Guid.NewGuid(), Revoked = true }, "ABCD1236");
        var permit = dated with { Data = [new("Autorisation", "7")], Metadata = [new("dossier", "manual_7")] };
        await Store.SaveAsync(permit with { Id = Guid.NewGuid() }, "ABCD1237");

        var listed = Assert.Single(await times.ListAsync("expo", cancellation));

        Assert.Equal(
            (_certificateId, new OwnValidity(s_validityStart, End: null)),
            (listed.Certificate, listed.Validity)
        );
        Assert.Equal(dated.Revision, await times.GetRevisionAsync("expo", _certificateId, cancellation));
    }

    [Fact]
    public async Task Save_ACardWithoutAnEnd_KeepsItsPassAndIsListedAsEndless()
    {
        var pass = new Pass([new PassExtension(Guid.NewGuid(), s_validityStart, Entries: 5)], ExtraEntries: 5);
        var card = CreateCertificate(_certificateId, 10) with { Type = "card", ValidityEnd = null, Pass = pass };
        var passes = Storage.GetService<PassStore>();

        await Store.SaveAsync(card, "ABCD1234");

        Assert.Equal(ToJson(card), ToJson((await Store.FindAsync(card.Id)).Content!));
        Assert.Equal(card.Id, Assert.Single(await passes.ListEndlessAsync(card.Campaign, "card", 5, Cancellation)));
        Assert.Equal(0, await passes.CountEndlessAsync(card.Campaign, "other", Cancellation));
    }

    [Fact]
    public async Task Save_NewRevisionWithTheSameQrCode_IsStoredOnceAndListed()
    {
        var original = CreateCertificate(_certificateId, 10);
        await Store.SaveAsync(original, "ABCD1234");
        var cursor = (await Store.ReadChangesAsync("expo", 0, 10, ShownDetails.None, Cancellation)).Cursor;
        var changed = original with
        {
            Revision = 11,
            Type = "vip",
            Blocked = true,
            Note = "Vérifier l’identité",
            PastTerms = [new PastTicketTerms(original.GetCurrentTerms(), s_validityStart.AddDays(1))],
        };

        Assert.True(await Store.SaveAsync(changed, "ABCD1234"));
        Assert.False(await Store.SaveAsync(changed with { Blocked = false }, "ABCD1234"));
        Assert.False(await Store.SaveAsync(changed with { Revision = 12, Version = 9 }, "ABCD1234"));

        Assert.Equal(ToJson(changed), ToJson((await Store.FindAsync(_certificateId)).Content!));
        var listed = Assert.Single(
            (await Store.ReadChangesAsync("expo", cursor, 10, ShownDetails.None, Cancellation)).Certificates
        );
        Assert.Equal(("vip", true, changed.Note), (listed.Type, listed.Blocked, listed.Note));
        Assert.Equal(11, listed.Revision);
    }

    [Fact]
    public async Task Save_OverANewerOrRevokedVersion_IsRejected()
    {
        Assert.True(await Store.SaveAsync(CreateCertificate(_certificateId, 12), "ABCD1234"));
        Assert.False(await Store.SaveAsync(CreateCertificate(_certificateId, 11), "ABCD1234"));
        Assert.True(await Store.SaveAsync(CreateCertificate(_certificateId, 12) with { Revoked = true }, "ABCD1234"));
        Assert.False(await Store.SaveAsync(CreateCertificate(_certificateId, 13), "ABCD1234"));

        var found = await Store.FindAsync(_certificateId);
        Assert.Equal((12, true), (found.Content!.Version, found.Content.Revoked));
    }

    [Fact]
    public async Task ReadChanges_InPages_ShowsTheNewestVersionOfEachOnce()
    {
        var certificates = Enumerable.Range(0, 5).Select(_ => Guid.NewGuid()).ToList();
        foreach (var certificate in certificates)
        {
            await Store.SaveAsync(CreateCertificate(certificate, 10), "ABCD1234");
        }

        await Store.SaveAsync(CreateCertificate(certificates[0], 11), "ABCD1234");
        var first = await Store.ReadChangesAsync("expo", 0, 3, ShownDetails.None, Cancellation);
        var second = await Store.ReadChangesAsync("expo", first.Cursor, 3, ShownDetails.None, Cancellation);

        Assert.Equal((true, false), (first.More, second.More));
        Assert.Equal(
            [.. certificates.Skip(1).Select(id => (id, 10L)), (certificates[0], 11L)],
            first.Certificates.Concat(second.Certificates).Select(change => (change.Id, change.Version))
        );
        Assert.Equal(CreateCertificate(_certificateId, 10).Data, first.Certificates[0].Data);
        Assert.Equal(
            second.Cursor,
            (await Store.ReadChangesAsync("expo", second.Cursor, 3, ShownDetails.None, Cancellation)).Cursor
        );
        Assert.Empty((await Store.ReadChangesAsync("gala", 0, 3, ShownDetails.None, Cancellation)).Certificates);
    }

    [Fact]
    public async Task Save_Concurrently_ListsEveryChange()
    {
        var certificates = Enumerable.Range(0, 200).Select(_ => Guid.NewGuid()).ToList();

        Assert.DoesNotContain(
            false,
            await Task.WhenAll(certificates.Select(id => Store.SaveAsync(CreateCertificate(id, 10), "ABCD1234")))
        );

        var changes = await Store.ReadChangesAsync("expo", 0, 1_000, ShownDetails.None, Cancellation);
        Assert.Equal(certificates.Order(), changes.Certificates.Select(change => change.Id).Order());
    }

    [Fact]
    public async Task FindByCode_ReturnsOnlyTheCampaignsCertificates()
    {
        await Store.SaveAsync(CreateCertificate(_certificateId, 10), "ABCD1234");
        await Store.SaveAsync(CreateCertificate(Guid.NewGuid(), 10, "gala"), "ABCD1234");
        await Store.SaveAsync(CreateCertificate(Guid.NewGuid(), 10), "ZZZZ0000");

        Assert.Equal([_certificateId], await Store.FindByCodeAsync("expo", "ABCD1234", Cancellation));
        Assert.Empty(await Store.FindByCodeAsync("none", "ABCD1234", Cancellation));
        Assert.Empty(await Store.FindByCodeAsync("expo", "11111111", Cancellation));
    }

    private static string ToJson(CertificateInfo certificate) => System.Text.Json.JsonSerializer.Serialize(certificate);

    private static CertificateInfo CreateCertificate(Guid id, long version, string campaign = "expo") =>
        new(
            id,
            campaign,
            [new TextPair("nom", "Zoé \"Ω\" \n"), new TextPair("", "x")],
            [new TextPair("tél", "+33")],
            s_validityStart,
            ValidityEnd: null,
            version,
            Revoked: false,
            "AC1:…",
            Revision: version
        );
}
