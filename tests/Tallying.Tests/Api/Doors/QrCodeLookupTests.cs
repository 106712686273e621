namespace Actors.Tallying.Tests.Api;

/// <summary>Tests how a reader that holds no names gets the current name for an old QR code.</summary>
public sealed class QrCodeLookupTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IGrainFactory Grains => api.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task LookUp_OldQrCode_ReturnsTheCorrectedDataWithoutMetadata()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var ticket = Grains.GetCertificateGrain(Guid.Parse(await campaign.NewCertificateAsync()));
        var old = (await ticket.GetAsync())!;
        await ticket.SaveAsync(campaign.Slug, new(Fields: new([new("name", "Ada King")], old.Metadata)));

        var found = await TallyCampaign.ReadDataAsync(await LookUpAsync(campaign, reader, old.QrText));

        Assert.Equal("""{"name":"Ada King"}""", found["data"]!.ToJsonString());
        Assert.True((long)found["version"]! > old.Version);
        Assert.DoesNotContain("seat", found.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task LookUp_TextThatTheCampaignDidNotSign_FindsNothing()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var id = await campaign.NewCertificateAsync();
        var own = await GetQrTextAsync(id);
        var foreign = await GetQrTextAsync(await other.NewCertificateAsync());

        foreach (var text in (string[])[foreign, id, own[..^3], own[..^9] + foreign[^9..], "AC1:", "AC1:BB8", "AC1:é"])
        {
            using var response = await LookUpAsync(campaign, reader, text);
            await TallyCampaign.AssertErrorAsync(response, HttpStatusCode.NotFound, "code_unknown");
        }
    }

    private static Task<HttpResponseMessage> LookUpAsync(TallyCampaign campaign, string reader, string text) =>
        campaign.AnonymousClient.PostAsJsonAsync(
            $"/pointage/qr-code?uuid={reader}".ToUri(),
            new { text },
            Cancellation
        );

    private async Task<string> GetQrTextAsync(string id) =>
        (await Grains.GetCertificateGrain(Guid.Parse(id)).GetAsync())!.QrText;
}
