namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests certificates and the campaigns that sign them.</summary>
[Collection(nameof(SharedCluster))]
public sealed class CertificateTests(SharedCluster shared)
{
    private static readonly TicketEdit s_details = new(Fields: new([new("name", "Ada")], [new("seat", "12")]));

    [Fact]
    public async Task Save_NewCertificate_IsSignedByItsCampaign()
    {
        await using var world = await shared.CreateWorldAsync();
        var end = world.Now.AddHours(1.5).AddMilliseconds(700);
        var saved = await world
            .GetCertificateGrain(Guid.NewGuid())
            .SaveAsync(world.Slug, s_details with { Validity = new(null, end) });

        var claims = QrText.VerifyAndReadClaims(
            saved.Certificate!.QrText,
            (await world.CampaignGrain.GetAsync())!.Keys
        )!;

        Assert.Equal(saved.Certificate.Id, claims.Id);
        Assert.Equal(saved.Certificate.Version, claims.IssuedAt);
        Assert.Equal(s_details.Fields!.Data, claims.Data);
        Assert.Equal(end.ToUnixTimeSeconds(), claims.Expires);
        Assert.Equal(end.ToUnixTimeSeconds(), saved.Certificate.ValidityEnd!.Value.ToUnixTimeSeconds());
    }

    [Fact]
    public async Task Save_ChangedData_IncrementsTheVersion()
    {
        await using var world = await shared.CreateWorldAsync();
        var certificate = world.GetCertificateGrain(Guid.NewGuid());
        var first = (await certificate.SaveAsync(world.Slug, s_details)).Certificate!;

        var same = (await certificate.SaveAsync(world.Slug, s_details)).Certificate!;
        var changed = (
            await certificate.SaveAsync(world.Slug, s_details with { Fields = new([new("name", "Grace")], []) })
        ).Certificate!;

        Assert.Equal((first.Version, first.QrText), (same.Version, same.QrText));
        Assert.Equal(first.Version + 1, changed.Version);
        Assert.NotEqual(first.QrText, changed.QrText);
        await world.Cluster.RestartAsync(graceful: false);
        Assert.Equal(changed.QrText, (await world.GetCertificateGrain(first.Id).GetAsync())!.QrText);
    }

    [Fact]
    public async Task Save_ExpectedContentIsNewerThanTheGrainsCache_IsAccepted()
    {
        await using var world = await shared.CreateWorldAsync();
        var certificate = world.GetCertificateGrain(Guid.NewGuid());
        var first = (await certificate.SaveAsync(world.Slug, s_details)).Certificate!;
        var newer = first with
        {
            Data = [new("name", "Grace")],
            Version = first.Version + 1,
            Revision = first.Revision + 1,
        };
        Assert.True(await world.Cluster.Services.GetRequiredService<CertificateStore>().SaveAsync(newer, "ABCD1234"));
        var expected = new CertificateContent(newer.Data, newer.Metadata, ValidityStart: null, ValidityEnd: null);

        var saved = await certificate.SaveAsync(
            world.Slug,
            s_details with
            {
                Fields = new([new("name", "Lin")], []),
                Expected = expected,
            }
        );

        Assert.Equal(SaveCertificateStatus.Saved, saved.Status);
    }

    [Fact]
    public async Task Save_InvalidCommand_IsRejected()
    {
        await using var world = await shared.CreateWorldAsync();
        await world.Cluster.Grains.GetCampaignGrain("other").ApplyAsync(new CampaignChange("Other"));
        var certificate = world.GetCertificateGrain(await world.CreateCertificateAsync());
        var many = Enumerable.Range(0, 65).Select(i => new TextPair($"k{i}", "")).ToImmutableArray();

        Assert.Equal(SaveCertificateStatus.OtherCampaign, (await certificate.SaveAsync("other", s_details)).Status);
        Assert.Equal(
            SaveCertificateStatus.UnknownCampaign,
            (await world.GetCertificateGrain(Guid.NewGuid()).SaveAsync("none", s_details)).Status
        );
        Assert.Equal(
            SaveCertificateStatus.TooLarge,
            (
                await certificate.SaveAsync(
                    world.Slug,
                    s_details with
                    {
                        Fields = new([new("a", new string('x', 1_500))], []),
                    }
                )
            ).Status
        );
        Assert.Equal(
            SaveCertificateStatus.TooLarge,
            (
                await certificate.SaveAsync(
                    world.Slug,
                    s_details with
                    {
                        Fields = new([new("a", "1"), new("a", "2")], []),
                    }
                )
            ).Status
        );
        Assert.Equal(
            SaveCertificateStatus.TooLarge,
            (await certificate.SaveAsync(world.Slug, s_details with { Fields = new([], many) })).Status
        );
        await certificate.RevokeAsync(world.Slug);
        Assert.Equal(SaveCertificateStatus.Revoked, (await certificate.SaveAsync(world.Slug, s_details)).Status);
    }

    [Fact]
    public async Task Revoke_IsAllowedOnlyForItsCampaign_AndIsPermanent()
    {
        await using var world = await shared.CreateWorldAsync();
        var id = await world.CreateCertificateAsync();

        Assert.Equal(RevokeStatus.Unknown, await world.GetCertificateGrain(id).RevokeAsync("other"));
        Assert.Equal(RevokeStatus.Unknown, await world.GetCertificateGrain(Guid.NewGuid()).RevokeAsync(world.Slug));
        Assert.Equal(RevokeStatus.Revoked, await world.GetCertificateGrain(id).RevokeAsync(world.Slug));
        Assert.Equal(RevokeStatus.AlreadyRevoked, await world.GetCertificateGrain(id).RevokeAsync(world.Slug));
        await world.Cluster.RestartAsync(graceful: false);
        Assert.True((await world.GetCertificateGrain(id).GetAsync())!.Revoked);
    }

    [Fact]
    public async Task ReadMetadata_ReturnsOnlyTheRequestedKeys()
    {
        await using var world = await shared.CreateWorldAsync();
        var certificate = world.GetCertificateGrain(await world.CreateCertificateAsync());

        Assert.Equal([new("seat", "12")], (await certificate.ReadMetadataAsync(world.Slug, ["seat", "none"]))!.Value);
        Assert.Null(await certificate.ReadMetadataAsync("other", ["seat"]));
        Assert.Null(await world.GetCertificateGrain(Guid.NewGuid()).ReadMetadataAsync(world.Slug, ["seat"]));
    }

    [Fact]
    public async Task ReadChanges_ListsSavedAndRevokedCertificatesInOrder()
    {
        await using var world = await shared.CreateWorldAsync();
        var (one, two) = (await world.CreateCertificateAsync(), await world.CreateCertificateAsync());
        var page = (await world.CampaignGrain.ReadChangesAsync(0, 10))!;
        Assert.Equal([one, two], page.Certificates.Select(c => c.Id));

        await world.GetCertificateGrain(one).RevokeAsync(world.Slug);

        var change = Assert.Single((await world.CampaignGrain.ReadChangesAsync(page.Cursor, 10))!.Certificates);
        Assert.Equal((one, true), (change.Id, change.Revoked));
        var secret = await new CertificateSecrets(world.Cluster.Grains, world.Cluster.Clock).FindAsync(world.Slug);
        Assert.Equal([one], await world.CampaignGrain.FindByCodeAsync(secret!.GetShortCode(one)));
        Assert.Empty(await world.CampaignGrain.FindByCodeAsync("00000000"));
    }

    [Fact]
    public async Task RotateKey_OldSignatures_StayValid()
    {
        await using var world = await shared.CreateWorldAsync();
        var before = (await world.GetCertificateGrain(await world.CreateCertificateAsync()).GetAsync())!;
        var rotated = await world.CampaignGrain.RotateKeyAsync();
        var after = (await world.GetCertificateGrain(await world.CreateCertificateAsync()).GetAsync())!;
        await world.Cluster.RestartAsync(graceful: false);
        var keys = (await world.CampaignGrain.GetAsync())!.Keys;

        Assert.Equal((RotateKeyStatus.Rotated, 2), (rotated.Status, rotated.Campaign!.Keys.Length));
        Assert.NotNull(QrText.VerifyAndReadClaims(before.QrText, keys));
        Assert.NotNull(QrText.VerifyAndReadClaims(after.QrText, keys));
        Assert.Null(QrText.VerifyAndReadClaims(after.QrText, [rotated.Campaign.Keys[0]]));
    }

    [Fact]
    public async Task RotateKey_BeyondSixteenKeys_IsRefused()
    {
        await using var world = await shared.CreateWorldAsync();
        for (var i = 1; i < 16; i++)
        {
            Assert.Equal(RotateKeyStatus.Rotated, (await world.CampaignGrain.RotateKeyAsync()).Status);
        }

        var refused = await world.CampaignGrain.RotateKeyAsync();
        Assert.Equal((RotateKeyStatus.TooManyKeys, 16), (refused.Status, refused.Campaign!.Keys.Length));
        Assert.Equal(
            RotateKeyStatus.UnknownCampaign,
            (await world.Cluster.Grains.GetCampaignGrain("none").RotateKeyAsync()).Status
        );
    }

    [Fact]
    public async Task CampaignQueries_ForAnUnknownCampaign_ReturnNull()
    {
        await using var world = await shared.CreateWorldAsync();
        var none = world.Cluster.Grains.GetCampaignGrain("none");

        Assert.Null(await none.GetAsync());
        Assert.Null(
            await none.SignAsync([
                [1],
            ])
        );
        Assert.Null(await none.ReadEventsAsync(0, 10));
        Assert.Null(await none.ReadChangesAsync(0, 10));
        Assert.Null(await none.GetStatisticsAsync());
    }

    [Fact]
    public async Task Statistics_AfterMoreScans_IncludeTheNewScans()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, north, south) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("North"),
            await world.CreateReaderAsync("South")
        );
        await world.SyncAsync(north, world.CreateScan(certificate), world.CreateScan(Guid.NewGuid()));
        Assert.Equal(2, (await world.CampaignGrain.GetStatisticsAsync())!.Seen);
        world.Advance(TimeSpan.FromHours(1));
        await world.SyncAsync(south, world.CreateScan(certificate));

        var counts = (await world.CampaignGrain.GetStatisticsAsync())!;

        Assert.Equal((3, 0), (counts.Seen, counts.Reordered));
        Assert.Equal(
            [
                new(new(TallyEventType.Seen, ScanAnswer.Admitted, ScanEffect.CheckedIn), 1),
                new(new(TallyEventType.Seen, ScanAnswer.Duplicate, ScanEffect.None), 1),
                new(new(TallyEventType.Seen, ScanAnswer.Unknown, ScanEffect.None), 1),
            ],
            counts.Scans.OrderBy(count => count.Summary.Answer)
        );
        Assert.Equal(
            [("North", 2, 1), ("South", 1, 0)],
            counts.Readers.Select(r => (r.ReaderName, (int)r.Seen, (int)r.First))
        );
        Assert.Equal([(2, 1), (1, 0)], counts.Hours.Select(h => ((int)h.Seen, (int)h.First)));
    }
}
