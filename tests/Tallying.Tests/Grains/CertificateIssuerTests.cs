namespace Actors.Tallying.Tests.Grains;

[Collection(nameof(SharedCluster))]
public sealed class CertificateIssuerTests(SharedCluster shared)
{
    [Fact]
    public async Task Issue_MixedCommands_CreatesOnlyNewCertificatesWithFreeBarcodes()
    {
        await using var world = await shared.CreateWorldAsync();
        var existing = CreateSave("Ada", barcode: "taken");
        await world.GetCertificateGrain(existing.Id).SaveAsync(world.Slug, existing.Details);
        var added = CreateSave("Grace", barcode: "free");

        var issued = await IssueAsync(
            world,
            CreateSave("Renamed") with
            {
                Id = existing.Id,
            },
            added,
            CreateSave("Repeated") with
            {
                Id = added.Id,
            },
            CreateSave("Alan", barcode: "taken"),
            CreateSave("Marie", barcode: "free"),
            CreateSave(new string('x', CertificateLimits.MaxDataBytes))
        );

        var keys = (await world.CampaignGrain.GetAsync())!.Keys;
        var claims = QrText.VerifyAndReadClaims(Assert.Single(issued).QrText, keys)!;
        Assert.Equal((added.Id, "Grace"), (claims.Id, claims.Data[0].Value));
        Assert.Empty(await IssueAsync(world, added));
    }

    [Fact]
    public async Task Issue_WhileTheirGrainsAreActiveAndEmpty_IsSeenByReadsChangesAndScans()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        NewTicket[] saves = [CreateSave("Read"), CreateSave("Revoked"), CreateSave("Scanned")];
        var grains = Array.ConvertAll(saves, save => world.GetCertificateGrain(save.Id));
        Assert.All(await Task.WhenAll(grains.Select(grain => grain.GetAsync())), Assert.Null);

        await IssueAsync(world, saves);

        Assert.NotNull(await grains[0].GetAsync());
        Assert.Equal(RevokeStatus.Revoked, await grains[1].RevokeAsync(world.Slug));
        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(reader, world.CreateScan(saves[2].Id))).GetEffect());
    }

    private static Task<ImmutableArray<CertificateInfo>> IssueAsync(TallyWorld world, params NewTicket[] saves) =>
        world.Cluster.Grains.GetCertificateIssuerGrain(world.Slug).IssueAsync([.. saves]);

    private static NewTicket CreateSave(string name, string? barcode = null)
    {
        BarcodeHash[]? barcodes = barcode is null ? null : [new(barcode, IsGuessable: false)];
        return new(Guid.NewGuid(), new(Name: name, Barcodes: barcodes));
    }
}
