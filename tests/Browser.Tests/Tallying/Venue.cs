namespace Actors.Browser.Tests.Tallying;

/// <summary>A campaign and a simulated Wi-Fi network with the phones at its doors.</summary>
internal sealed class Venue : IAsyncDisposable
{
    private readonly List<DoorPhone> _phones = [];
    private readonly Wifi _wifi;

    private Venue(CampaignClient door, Wifi wifi)
    {
        Door = door;
        _wifi = wifi;
    }

    public CampaignClient Door { get; }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static async Task<Venue> OpenAsync(Uri server, HttpClient admin)
    {
        var door = await CampaignClient.OpenAsync(admin, "concert", Cancel);
        return new Venue(door, await Wifi.OpenAsync(server));
    }

    public async Task<List<string>> CreateTicketsAsync(int count)
    {
        string[] names = ["Ada Lovelace", "Grace Hopper", "Alan Turing", "Edsger Dijkstra"];
        return
        [
            .. (await Task.WhenAll(names[..count].Select(name => Door.AddCertificateAsync(name, Cancel)))).Select(
                guest => guest.QrText
            ),
        ];
    }

    public async Task<DoorPhone> AddPhoneAsync(
        string name,
        bool isFirefox = false,
        bool isIsolated = false,
        string direction = "entry"
    ) => await AddPhoneAsync(await Door.AddReaderAsync(name, Cancel, direction: direction), isFirefox, isIsolated);

    public async Task<DoorPhone> AddPhoneAsync(Uri address, bool isFirefox = false, bool isIsolated = false)
    {
        var host = await _wifi.AddHostAsync();
        await host.IsolateAsync(isIsolated);
        _phones.Add(await DoorPhone.OpenAsync(host, address, isFirefox));
        return _phones[^1];
    }

    public async Task<string[]> ReadLogAsync() =>
        [
            .. (await Door.ReadEventsAsync(Cancel))
                .Select(row =>
                    $"{row.GetProperty("readerName")} {row.GetProperty("type")} {row.GetProperty("outcome")}"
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
        Door.Dispose();
    }
}
