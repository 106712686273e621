using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Actors.Tallying.Tests.Api;

/// <summary>
/// Tests that knowing a certificate's UUID is not enough to obtain its QR code or short code. This matters because
/// readers know the UUIDs of all certificates in their campaign.
/// </summary>
public sealed class TicketTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Reader_ThatKnowsACertificatesUuid_CannotFetchTheTicket()
    {
        using var campaign = await api.NewCampaignAsync();
        var certificate = await campaign.NewCertificateAsync();
        var reader = await campaign.NewReaderAsync(new { enable_tallying = true, offline_roster = true });
        var listed = await TallyCampaign.ReadDataAsync(
            await campaign.AnonymousClient.GetAsync($"/pointage/certificates?uuid={reader}".ToUri(), Cancellation)
        );
        var uuid = (string)listed["certificates"]!.AsArray().Single()!["certificate"]!;
        Assert.Equal(certificate, uuid);

        foreach (
            var query in (string[])
                [
                    "",
                    "?label=1",
                    "?format=svg",
                    "?key=",
                    "?key=AAAAAAAAAAAAAAAAAAAAAA",
                    $"?key={uuid}",
                    $"?uuid={reader}",
                ]
        )
        {
            await TallyCampaign.AssertErrorAsync(
                await campaign.AnonymousClient.GetAsync(
                    $"/qrcode/{campaign.Slug}/get-qrcode/{uuid}{query}".ToUri(),
                    Cancellation
                ),
                HttpStatusCode.Unauthorized,
                "unauthenticated"
            );
        }

        // Readers know the UUIDs, so a plain hash of the UUID must not work as a short code.
        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync(
                $"/pointage/code/{ComputeUnkeyedShortCode(Guid.Parse(uuid))}?uuid={reader}".ToUri(),
                Cancellation
            ),
            HttpStatusCode.NotFound,
            "code_unknown"
        );
    }

    [Fact]
    public async Task Reader_NeverReceivesTheSecretUuidOfAnotherReader()
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, reader, other) = (
            await campaign.NewCertificateAsync(),
            await campaign.NewReaderAsync(),
            await campaign.NewReaderAsync()
        );
        await using var page = await ReaderPage.ConnectAsync(api, reader);
        var scan = TallyCampaign.CreateScan(certificate, at: TallyCampaign.UnixSecondsNow - 60);
        await campaign.SyncAsync(other, new { events = new[] { scan }, since = 0 });
        var received = new StringBuilder();
        received.AppendLine((await page.WaitForPushAsync("Events")).ToJsonString());
        received.AppendLine(
            (
                await campaign.SyncAsync(
                    reader,
                    new { events = new[] { TallyCampaign.CreateScan(certificate) }, since = "" }
                )
            ).ToJsonString()
        );
        received.AppendLine(
            (await page.CallHubMethodAsync("Scan", TallyCampaign.CreateScan(certificate))).Result!.ToJsonString()
        );
        foreach (var path in (string[])["readers", "certificates", "configuration"])
        {
            received.AppendLine(
                await campaign.AnonymousClient.GetStringAsync($"/pointage/{path}?uuid={reader}".ToUri(), Cancellation)
            );
        }

        Assert.Contains("\"first\"", received.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(other, received.ToString(), StringComparison.OrdinalIgnoreCase);

        // A read-only token does not see the secret either.
        using var watcher = await api.CreateClientWithScopesAsync("tally.read");
        foreach (var path in (string[])["events", "statistics"])
        {
            Assert.DoesNotContain(
                other,
                await watcher.GetStringAsync($"/api/campaigns/{campaign.Slug}/{path}".ToUri(), Cancellation),
                StringComparison.OrdinalIgnoreCase
            );
        }
    }

    [Fact]
    public async Task QrCodeUrl_IsStableAcrossSaves_AndNeedsNoToken()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        var saved = await SaveCertificateAsync(campaign, Guid.NewGuid(), "Ada");
        var again = await SaveCertificateAsync(campaign, Guid.Parse((string)saved["uuid"]!), "Grace");
        var address = (string)saved["qrcode_url"]!;
        Assert.Equal(address, (string)again["qrcode_url"]!);

        using var picture = await campaign.AnonymousClient.GetAsync(address.ToUri(), Cancellation);
        Assert.Equal(
            (HttpStatusCode.OK, "image/png"),
            (picture.StatusCode, picture.Content.Headers.ContentType?.MediaType)
        );

        // The key in a QR code URL must not work for another certificate or in another campaign.
        var key = new Uri(address).Query;
        var stranger = await campaign.NewCertificateAsync();
        foreach (
            var path in (string[])
                [
                    $"/qrcode/{campaign.Slug}/get-qrcode/{stranger}{key}",
                    $"/qrcode/{other.Slug}/get-qrcode/{saved["uuid"]}{key}",
                ]
        )
        {
            using var refused = await campaign.AnonymousClient.GetAsync(path.ToUri(), Cancellation);
            Assert.Equal(HttpStatusCode.Unauthorized, refused.StatusCode);
        }
    }

    [Fact]
    public async Task GetQrCode_WithAReadOnlyToken_IsForbidden()
    {
        using var campaign = await api.NewCampaignAsync();
        var certificate = await campaign.NewCertificateAsync();
        var path = $"/qrcode/{campaign.Slug}/get-qrcode/{certificate}".ToUri();
        using var writer = await api.CreateClientWithScopesAsync("tally.write");
        using var watcher = await api.CreateClientWithScopesAsync("tally.read");
        using var seen = await writer.GetAsync(path, Cancellation);
        Assert.Equal(HttpStatusCode.OK, seen.StatusCode);
        using var refused = await watcher.GetAsync(path, Cancellation);
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);

        var shown = (
            await watcher.GetFromJsonAsync<JsonObject>(
                $"/api/campaigns/{campaign.Slug}/certificates/{certificate}".ToUri(),
                Cancellation
            )
        )!;
        Assert.Equal((null, null), ((string?)shown["code"], (string?)shown["qrcodeUrl"]));
    }

    private static async Task<JsonObject> SaveCertificateAsync(TallyCampaign campaign, Guid uuid, string name) =>
        (JsonObject)
            await TallyCampaign.ReadDataAsync(
                await campaign.StaffClient.PostAsync(
                    $"/qrcode/{campaign.Slug}/save-certificate/{uuid}".ToUri(),
                    TallyCampaign.CreateJsonContent($$$"""{"data":{"name":"{{{name}}}"}}"""),
                    Cancellation
                )
            );

    private static string ComputeUnkeyedShortCode(Guid certificate)
    {
        const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
        var bits =
            BinaryPrimitives.ReadUInt64BigEndian(
                SHA256.HashData(Encoding.UTF8.GetBytes($"actors-code:{certificate:D}"))
            ) >> 24;
        return string.Concat(Enumerable.Range(0, 8).Select(i => Alphabet[(int)(bits >> (5 * (7 - i)) & 31)]));
    }
}
