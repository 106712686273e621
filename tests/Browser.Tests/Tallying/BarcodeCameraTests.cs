namespace Actors.Browser.Tests.Tallying;

public sealed class BarcodeCameraTests
{
    /// <summary>
    /// For each format, the barcode of a ticket that is scanned online and of one that is scanned offline.
    /// </summary>
    private static readonly (string Format, string Online, string Offline)[] s_barcodes =
    [
        ("QRCode", "https://shop.example/t/k3Jx9QmZ7w", "https://shop.example/t/Pq82LdVn4c"),
        ("Code128", "On-7f/Kq2", "Off_3x.Zm"),
        ("EAN13", "4006381333931", "0036000291452"),
        ("PDF417", "pdf417-online-Xk29", "pdf417-offline-Bw71"),
        ("Aztec", "aztec+online+Hs83", "aztec+offline+Ty46"),
        ("DataMatrix", "matrix=online=Rf57", "matrix=offline=Gc18"),
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(BrowserEngine.Chromium)]
    [InlineData(BrowserEngine.Firefox)]
    [InlineData(BrowserEngine.WebKit)]
    public async Task Scanner_OurCodeAndOtherShopsBarcodes_AdmitsEachTicketOnceOnlineAndOffline(BrowserEngine engine)
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await CameraPhone.StartAsync(engine, api.BaseAddress, Cancellation);
        using var campaign = await api.CreateCampaignAsync();
        await campaign.AllowGuessableBarcodesOfflineAsync(Cancellation);
        var online = await AddTicketsAsync(campaign, "Online", barcode => barcode.Online);
        var offline = await AddTicketsAsync(campaign, "Offline", barcode => barcode.Offline);
        await phone.OpenReaderAsync(await campaign.AddReaderAsync("North", Cancellation), Cancellation);

        await ScanTicketsAsync(phone, online);
        phone.GoOffline();
        await ScanTicketsAsync(phone, offline);

        // The case of a barcode matters, so this one is unknown.
        var unknown = await phone.ScanAsync(offline.TypedBarcode.ToUpperInvariant());
        Assert.StartsWith("unchecked:", unknown, StringComparison.Ordinal);
        Assert.Contains("may have been sold since the last sync", unknown, StringComparison.Ordinal);

        phone.GoOnline();
        await phone.SyncAsync();
        await campaign.ExpectEntriesAsync(2 * (online.ForCamera.Length + 1));
    }

    private static async Task<Tickets> AddTicketsAsync(
        CampaignClient campaign,
        string surname,
        Func<(string Format, string Online, string Offline), string> getText
    )
    {
        var codes = new List<(string Format, string Text)>();
        foreach (var barcode in s_barcodes)
        {
            codes.Add((barcode.Format, getText(barcode)));
            await campaign.AddCertificateWithBarcodeAsync($"Alan {surname}", getText(barcode), Cancellation);
        }

        var alias = $"{surname}-Alias/9x";
        codes.Add(("QRCode", await campaign.AddCertificateWithBarcodeAsync($"Ada {surname}", alias, Cancellation)));

        var typedBarcode = $"{surname}-tYped_4.k";
        await campaign.AddCertificateWithBarcodeAsync($"Grace {surname}", typedBarcode, Cancellation);
        return new Tickets(await BarcodePicture.EncodeAsync(codes, Cancellation), alias, typedBarcode);
    }

    private static async Task ScanTicketsAsync(CameraPhone phone, Tickets tickets)
    {
        foreach (var picture in tickets.ForCamera)
        {
            Assert.StartsWith("admitted:", await phone.ScanWithCameraAsync(picture), StringComparison.Ordinal);
        }

        Assert.StartsWith("duplicate:", await phone.ScanAsync(tickets.Alias), StringComparison.Ordinal);
        Assert.StartsWith("admitted:", await phone.ScanAsync(tickets.TypedBarcode), StringComparison.Ordinal);
    }

    /// <param name="ForCamera">One ticket for each format, and one that shows our own QR code.</param>
    /// <param name="Alias">The barcode of the ticket that shows our own QR code.</param>
    /// <param name="TypedBarcode">The barcode of one more ticket, for the hand scanner.</param>
    private sealed record Tickets(BarcodePicture[] ForCamera, string Alias, string TypedBarcode);
}
