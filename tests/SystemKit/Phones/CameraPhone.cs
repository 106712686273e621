namespace Actors.SystemKit;

/// <summary>
/// A phone that runs any browser engine, in English, and whose network can be cut. Its camera, audio output and wake
/// lock are simulated by <c>simulated-devices.js</c>, which scripts can inspect as <c>devices</c>.
/// </summary>
public sealed class CameraPhone : ScriptedPhone, IAsyncDisposable
{
    private static readonly string s_devicesScript = File.ReadAllText(
        Repository.PathOf("tests/SystemKit/Phones/simulated-devices.js")
    );

    private readonly TcpRelay _network;
    private Firefox? _firefox;
    private WebKit? _webKit;

    private CameraPhone(Uri server) => _network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, server.Port));

    /// <param name="server">The API, which must listen on the loopback address.</param>
    public static async Task<CameraPhone> StartAsync(
        BrowserEngine engine,
        Uri server,
        CancellationToken cancellationToken
    )
    {
        var phone = new CameraPhone(server);
        try
        {
            await phone.StartBrowserAsync(engine, cancellationToken);
            return phone;
        }
        catch
        {
            await phone.DisposeAsync();
            throw;
        }
    }

    /// <summary>Opens a page of the API, or loads it again.</summary>
    public async Task OpenAsync(Uri page, CancellationToken cancellationToken)
    {
        var address = new UriBuilder(page) { Host = "127.0.0.1", Port = _network.Endpoint.Port }.Uri;
        if (_webKit is not null)
        {
            await _webKit.GoToAsync(address, cancellationToken);
        }
        else if (_firefox is not null)
        {
            await _firefox.GoToAsync(address.AbsoluteUri);
        }
        else
        {
            await Chromium!.Page.GotoAsync(address.AbsoluteUri);
        }

        await EvaluateAsync($"(() => {{\n{s_devicesScript}\n}})()");
    }

    /// <summary>Opens a reader's page and waits until it is ready for offline use.</summary>
    public async Task OpenReaderAsync(Uri reader, CancellationToken cancellationToken)
    {
        await OpenAsync(reader, cancellationToken);
        await WaitUntilAsync($"{BuildElementScript("app")}.dataset.ready === 'true'");
    }

    /// <summary>Resets all connections. <c>navigator.onLine</c> stays true, as on a Wi-Fi without internet.</summary>
    public void GoOffline() => _network.RefuseConnections();

    public void GoOnline() => _network.RestoreTraffic();

    /// <summary>Taps "Sync now" until the page has no unsent scans.</summary>
    public Task SyncAsync() =>
        WaitUntilAsync(
            $"{BuildElementScript("pending")}.textContent === 'All scans sent' || {BuildElementScript("sync")}.click()"
        );

    /// <inheritdoc cref="WebKit.KillStorageProcessAsync"/>
    public Task KillStorageProcessAsync(CancellationToken cancellationToken) =>
        _webKit?.KillStorageProcessAsync(cancellationToken)
        ?? throw new InvalidOperationException("Only WebKit has a storage process.");

    public Task HoldInFrontOfCameraAsync(BarcodePicture barcode) => EvaluateAsync(BuildShowScript(barcode));

    /// <summary>Shows a barcode to the running camera. Returns the kind and the text of the scan result.</summary>
    public Task<string> ShowToCameraAsync(BarcodePicture barcode) =>
        ReadScanResultAsync(BuildShowScript(barcode), screenshotName: null);

    /// <summary>
    /// Starts the camera, scans a barcode and stops the camera. That is faster than waiting until the page has noticed
    /// that the previous barcode is gone. Returns the kind and the text of the scan result.
    /// </summary>
    public async Task<string> ScanWithCameraAsync(BarcodePicture barcode)
    {
        await WaitUntilAsync($"{BuildElementScript("panel-scan")}.dataset.camera !== 'starting'");
        var start = $"{BuildShowScript(barcode)}, {BuildElementScript("start")}.click()";
        var result = await ReadScanResultAsync(start, screenshotName: null);
        await EvaluateAsync($"{BuildElementScript("stop")}.click()");
        return result;
    }

    public async ValueTask DisposeAsync()
    {
        _network.Dispose();
        if (((IAsyncDisposable?)_webKit ?? (IAsyncDisposable?)_firefox ?? Chromium) is { } browser)
        {
            await browser.DisposeAsync();
        }
    }

    protected override async Task<string> EvaluateToStringAsync(string expression)
    {
        if (_webKit is not null)
        {
            return await _webKit.EvaluateAsync(expression);
        }

        return _firefox is null
            ? await Chromium!.Page.EvaluateAsync<string>(expression)
            : (await _firefox.EvaluateAsync(expression))!;
    }

    private static string BuildShowScript(BarcodePicture barcode) => $"devices.show({barcode.RowsJson})";

    private async Task StartBrowserAsync(BrowserEngine engine, CancellationToken cancellationToken)
    {
        switch (engine)
        {
            case BrowserEngine.WebKit:
                _webKit = await WebKit.StartAsync(cancellationToken);
                break;
            case BrowserEngine.Firefox:
                _firefox = await Firefox.StartAsync(cancellationToken);
                break;
            default:
                Chromium = await Phone.CreateAsync();
                await Chromium.OpenAsync("en-GB", cameras: 0);
                break;
        }
    }
}
