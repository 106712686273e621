namespace Actors.Browser.Tests.Tallying;

/// <summary>A campaign and a simulated Wi-Fi network with the phones at its doors.</summary>
internal sealed class Venue : IAsyncDisposable
{
    private readonly List<DoorPhone> _phones = [];
    private readonly Wifi _wifi;

    private Venue(CampaignClient door, Wifi wifi)
    {
        Campaign = door;
        _wifi = wifi;
    }

    public CampaignClient Campaign { get; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<Venue> OpenAsync(Uri server, HttpClient admin)
    {
        var door = await CampaignClient.CreateAsync(admin, "concert", Cancellation);
        return new Venue(door, await Wifi.OpenAsync(server));
    }

    public async Task<List<string>> CreateTicketsAsync(int count)
    {
        string[] names = ["Ada Lovelace", "Grace Hopper", "Alan Turing", "Edsger Dijkstra"];
        return
        [
            .. (
                await Task.WhenAll(names[..count].Select(name => Campaign.AddCertificateAsync(name, Cancellation)))
            ).Select(guest => guest.QrText),
        ];
    }

    public async Task<DoorPhone> AddPhoneAsync(
        string name,
        bool isFirefox = false,
        bool isIsolated = false,
        string direction = "entry"
    ) =>
        await AddPhoneAsync(
            await Campaign.AddReaderAsync(name, Cancellation, direction: direction),
            isFirefox,
            isIsolated
        );

    public async Task<DoorPhone> AddPhoneAsync(Uri address, bool isFirefox = false, bool isIsolated = false)
    {
        var host = await _wifi.AddHostAsync();
        await host.IsolateAsync(isIsolated);
        _phones.Add(await DoorPhone.OpenAsync(host, address, isFirefox));
        return _phones[^1];
    }

    public async Task<string[]> ReadScanLogAsync() =>
        [
            .. (await Campaign.ReadEventsAsync(Cancellation))
                .Select(row => $"{row.GetProperty("readerName")} {row.GetProperty("type")} {row.GetOutcome()}")
                // Leave out recorded refusals, and the undos of questions that never reached the API.
                .Where(line =>
                    !line.Contains(" refused ", StringComparison.Ordinal)
                    && !line.EndsWith(" undo unknown", StringComparison.Ordinal)
                )
                .Order(StringComparer.Ordinal),
        ];

    public ValueTask RemovePhoneAsync(DoorPhone phone)
    {
        _phones.Remove(phone);
        return phone.DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_phones.Select(phone => phone.DisposeAsync().AsTask()));
        await _wifi.DisposeAsync();
        Campaign.Dispose();
    }
}
