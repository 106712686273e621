namespace Actors.Tallying.Tests.Api;

/// <summary>Decodes and verifies a certificate's QR code image with third-party libraries.</summary>
[Slow]
public sealed class ThirdPartyQrVerificationTests(SharedApiFactory api) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-independent-").FullName;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("")]
    [InlineData("?label=1")]
    public async Task QrCode_VerifiedWithTheCampaignsKeys_ContainsTheCertificateClaims(string query)
    {
        using var campaign = await api.NewCampaignAsync();
        var certificate = await campaign.NewCertificateAsync(
            new
            {
                data = new { name = "Ada Élise" },
                metadata = new { seat = "12" },
                validity_start = "2024-01-01T00:00:00Z",
                validity_end = "2033-05-18T03:33:20Z",
            }
        );
        await SaveQrCodeAndKeysAsync(campaign, certificate, query, await GetKeysAsync(campaign));

        var (code, output) = await RunThirdPartyVerifierAsync();

        Assert.True(code == 0, output);
        var claims = JsonNode.Parse(output)!["claims"]!;
        Assert.Equal(Guid.Parse(certificate).ToString("N"), (string?)claims["7"]);
        Assert.Equal((1_704_067_200, 2_000_000_000), ((long)claims["5"]!, (long)claims["4"]!));
        Assert.Equal(
            """{"name":"Ada Élise"}""",
            claims["-65537"]!.ToJsonString(
                new JsonSerializerOptions
                {
                    Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
                }
            )
        );
    }

    [Fact]
    public async Task QrCode_VerifiedWithAWrongKeyOfTheSameId_IsRejected()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        var keys = JsonNode.Parse(await GetKeysAsync(other))!;
        keys["keys"]![0]!["kid"] = (string)JsonNode.Parse(await GetKeysAsync(campaign))!["keys"]![0]!["kid"]!;
        await SaveQrCodeAndKeysAsync(campaign, await campaign.NewCertificateAsync(), "", keys.ToJsonString());

        Assert.Equal(1, (await RunThirdPartyVerifierAsync()).Code);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static Task<string> GetKeysAsync(TallyCampaign campaign) =>
        campaign.AnonymousClient.GetStringAsync($"/api/campaigns/{campaign.Slug}/keys".ToUri(), Cancellation);

    private async Task SaveQrCodeAndKeysAsync(TallyCampaign campaign, string certificate, string query, string keys)
    {
        var picture = await campaign.StaffClient.GetByteArrayAsync(
            $"/qrcode/{campaign.Slug}/get-qrcode/{certificate}{query}".ToUri(),
            Cancellation
        );
        await File.WriteAllBytesAsync(Path.Combine(_folder, "code.png"), picture, Cancellation);
        await File.WriteAllTextAsync(Path.Combine(_folder, "keys.json"), keys, Cancellation);
    }

    private Task<(int Code, string Output)> RunThirdPartyVerifierAsync() =>
        Node.RunAsync(
            "web/tests/independent/verify.mjs",
            [Path.Combine(_folder, "code.png"), Path.Combine(_folder, "keys.json")],
            Cancellation
        );
}
