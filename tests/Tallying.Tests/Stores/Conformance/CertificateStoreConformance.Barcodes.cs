namespace Actors.Tallying.Tests.Stores;

// This part tests the barcodes of certificates and their index.
public abstract partial class CertificateStoreConformance<THarness>
{
    private readonly BarcodeHash _strong = new("strong", IsGuessable: false);
    private readonly BarcodeHash _guessable = new("guessable", IsGuessable: true);

    private BarcodeStore BarcodeIndex => Storage.GetService<BarcodeStore>();

    [Fact]
    public async Task Save_WithBarcodes_IndexesThemForItsCampaignOnly()
    {
        var other = CreateCertificate(Guid.NewGuid(), 1, "gala") with { Barcodes = [_strong] };
        Assert.Equal(new BarcodeKinds(false, false), await BarcodeIndex.GetKindsAsync("expo", Cancellation));

        await SaveBarcodesAsync(_certificateId, 1, [_strong, _guessable]);
        await Store.SaveAsync(other, "ABCD1234");

        BarcodeHash[] expected = [_strong, _guessable];
        Assert.Equal(expected, (await Store.FindAsync(_certificateId)).Content!.Barcodes);
        Assert.Equal(
            expected,
            (await Store.ReadChangesAsync("expo", 0, 9, ShownDetails.None, Cancellation)).Certificates[0].Barcodes
        );
        Assert.Equal(_certificateId, await FindOwnerAsync(_strong));
        Assert.Equal(other.Id, await BarcodeIndex.FindOwnerAsync("gala", _strong, Cancellation));
        Assert.Null(await BarcodeIndex.FindOwnerAsync("gala", _guessable, Cancellation));
        Assert.Equal(1, await BarcodeIndex.CountGuessableAsync("expo", Cancellation));
        Assert.Equal(new BarcodeKinds(true, true), await BarcodeIndex.GetKindsAsync("expo", Cancellation));
        Assert.Equal(new BarcodeKinds(true, false), await BarcodeIndex.GetKindsAsync("gala", Cancellation));
    }

    [Fact]
    public async Task Save_WithATakenBarcode_StoresNothing()
    {
        var other = Guid.NewGuid();
        await SaveBarcodesAsync(_certificateId, 1, [_strong]);

        await Assert.ThrowsAsync<RowRefusedException>(() => SaveBarcodesAsync(other, 1, [_guessable, _strong]));

        Assert.Null((await Store.FindAsync(other)).Content);
        Assert.Null(await FindOwnerAsync(_guessable));
        Assert.Equal(_certificateId, await FindOwnerAsync(_strong));
    }

    [Fact]
    public async Task Save_WithoutItsFormerBarcode_FreesIt()
    {
        var other = Guid.NewGuid();
        await SaveBarcodesAsync(_certificateId, 1, [_strong]);

        await SaveBarcodesAsync(_certificateId, 2, barcodes: null);

        Assert.Null(await FindOwnerAsync(_strong));
        Assert.True(await SaveBarcodesAsync(other, 1, [_strong]));
        Assert.Equal(other, await FindOwnerAsync(_strong));
    }

    [Fact]
    public async Task Save_StaleRevisionOrStaleRevocation_KeepsTheNewestBarcodes()
    {
        await SaveBarcodesAsync(_certificateId, 2, [_strong]);
        var revocation = CreateCertificate(_certificateId, 2) with { Revoked = true, Barcodes = [_guessable] };

        Assert.False(await SaveBarcodesAsync(_certificateId, 2, [_guessable]));
        Assert.False(await SaveBarcodesAsync(_certificateId, 2, barcodes: null));
        Assert.True(await Store.SaveAsync(revocation, "ABCD1234"));

        Assert.Equal(_strong, Assert.Single((await Store.FindAsync(_certificateId)).Content!.Barcodes!));
        Assert.Equal(_certificateId, await FindOwnerAsync(_strong));
        Assert.Null(await FindOwnerAsync(_guessable));
    }

    [Fact]
    public async Task Save_ConcurrentlyWithSharedBarcodes_StoresOneCertificateForEach()
    {
        var barcodes = Enumerable.Range(0, 12).Select(i => new BarcodeHash($"hash{i % 10}", IsGuessable: true));

        var errors = await Task.WhenAll(barcodes.Select(TrySaveAsync));

        Assert.Equal(2, errors.Count(error => error is RowRefusedException));
        Assert.Equal(
            10,
            (await Store.ReadChangesAsync("expo", 0, 99, ShownDetails.None, Cancellation)).Certificates.Length
        );
        Assert.Equal(10, await BarcodeIndex.CountGuessableAsync("expo", Cancellation));

        async Task<Exception?> TrySaveAsync(BarcodeHash barcode) =>
            await Record.ExceptionAsync(() => SaveBarcodesAsync(Guid.NewGuid(), 1, [barcode]));
    }

    [Fact]
    public async Task Add_BesideAnExistingCertificate_StoresOnlyTheNewOneWithItsBarcodeAndBaseline()
    {
        await SaveBarcodesAsync(_certificateId, 1, barcodes: null);
        var existing = CreateCertificate(_certificateId, 2) with { Barcodes = [_guessable] };
        var added = CreateCertificate(Guid.NewGuid(), 1) with { Barcodes = [_strong] };
        Assert.Equal(existing.Id, Assert.Single(await Store.ListExistingAsync([existing.Id, added.Id], Cancellation)));

        var stored = await Store.AddAsync([
            new(existing, "ABCD1234", """{"identity":"first"}"""),
            new(added, "ABCD1235", """{"identity":"second"}"""),
        ]);

        Assert.Same(added, Assert.Single(stored));
        Assert.Equal(1, (await Store.FindAsync(existing.Id)).Content!.Version);
        Assert.Null(await FindOwnerAsync(_guessable));
        Assert.Equal(added.Id, await FindOwnerAsync(_strong));
        var baselines = await Storage.GetService<ImportTicketStore>().ListBaselinesAsync("expo", Cancellation);
        Assert.Equal(KeyValuePair.Create(added.Id, """{"identity":"second"}"""), Assert.Single(baselines));
    }

    private Task<bool> SaveBarcodesAsync(Guid id, long version, BarcodeHash[]? barcodes) =>
        Store.SaveAsync(CreateCertificate(id, version) with { Barcodes = barcodes }, "ABCD1234", version > 1);

    private Task<Guid?> FindOwnerAsync(BarcodeHash barcode) =>
        BarcodeIndex.FindOwnerAsync("expo", barcode, Cancellation);
}
