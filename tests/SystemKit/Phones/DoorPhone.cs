namespace Actors.SystemKit;

/// <summary>
/// A simulated phone on a <see cref="Wifi"/> network. It shows the reader page in English, in Chromium or Firefox.
/// </summary>
public sealed class DoorPhone : ScriptedPhone, IAsyncDisposable
{
    private readonly Uri _readerUrl;
    private Firefox? _firefox;

    private DoorPhone(WifiHost host, Uri address) => (Host, _readerUrl) = (host, address);

    public WifiHost Host { get; }

    /// <summary>
    /// Opens the reader page and turns its camera off. Waits until the page can load offline and has fetched its peer
    /// pass, with which it authenticates to other phones.
    /// </summary>
    public static async Task<DoorPhone> OpenAsync(WifiHost host, Uri address, bool isFirefox = false)
    {
        var phone = new DoorPhone(host, address);
        try
        {
            if (isFirefox)
            {
                phone._firefox = await Firefox.StartOnWifiAsync(host);
            }
            else
            {
                phone.Chromium = await Phone.CreateAsync(host: host);
                CameraVideo.Write(phone.Chromium.VideoPath, new CameraScene(null, 1));
                await phone.Chromium.OpenAsync("en-GB");
            }

            await phone.LoadAsync();
            await phone.WaitUntilAsync(
                "navigator.serviceWorker.controller && performance.getEntriesByType('resource').some(({ name }) => name.includes('/pointage/readers'))"
            );
            await phone.WaitUntilAsync("document.getElementById('app').dataset.ready === 'true'");
            return phone;
        }
        catch
        {
            await phone.DisposeAsync();
            throw;
        }
    }

    /// <summary>Restarts Chromium and reloads the page. In Firefox, only reloads the page.</summary>
    public async Task RestartAsync()
    {
        if (Chromium is not null)
        {
            await Chromium.CloseAsync();
            await Chromium.OpenAsync("en-GB");
        }

        await LoadAsync();
    }

    /// <summary>Opens the details sheet and taps one of its buttons. Closes it unless that opens a dialog.</summary>
    public async Task TapInDetailsAsync(string id)
    {
        await TapAsync("status");
        await TapAsync(id);
        var close = $"{BuildElementScript("details")}.close()";
        await EvaluateAsync($"{BuildElementScript(id)}.hasAttribute('aria-haspopup') || {close}");
    }

    /// <summary>Shows this phone's pairing code.</summary>
    public async Task StartPairingAsync()
    {
        await TapInDetailsAsync("doors");
        await TapAsync("doors-add");
    }

    /// <summary>
    /// Points the camera at the QR code on another phone's screen and waits until this phone has read it.
    /// </summary>
    public async Task ScanScreenOfAsync(DoorPhone other)
    {
        await other.WaitUntilAsync("document.querySelector('#pairing-code svg')?.checkVisibility()");
        var drawing = await other.EvaluateAsync(
            "JSON.stringify([document.querySelector('#pairing-code svg').viewBox.baseVal.width, document.querySelector('#pairing-code path').getAttribute('d')])"
        );
        await WaitUntilAsync($"{BuildElementScript("panel-scan")}.dataset.camera === 'on'");
        await EvaluateAsync(
            $$"""
            (([modules, path]) => {
              const canvas = Object.assign(document.createElement('canvas'), { width: 480, height: 480 }), picture = canvas.getContext('2d');
              const video = {{BuildElementScript("video")}}, stream = canvas.captureStream();
              self.isShowingCode = true;
              clearInterval(self.filming);
              self.filming = setInterval(() => {
                picture.reset();
                picture.fillStyle = '#ddd';
                picture.fillRect(0, 0, 480, 480);
                picture.translate(240, 240);
                picture.rotate(0.1);
                picture.scale(220 / modules, 220 / modules);
                picture.translate(-modules / 2, -modules / 2);
                picture.fillStyle = '#222';
                picture.fill(new Path2D(path));
                // On a busy machine, the page may take the camera for frozen and restart it.
                if (!self.isShowingCode || !video.srcObject || video.srcObject === stream) return;
                video.srcObject = stream;
                video.play().catch(() => {});
              }, 150);
              video.srcObject = stream;
              return video.play();
            })({{drawing}})
            """
        );
        await WaitUntilAsync(
            $"!{BuildElementScript("pairing")}.hidden && !['starting', 'scan', 'again', 'no-network'].includes({BuildElementScript("pairing")}.dataset.state)"
        );
        await EvaluateAsync("self.isShowingCode = false");
    }

    /// <summary>
    /// Pairs two phones by having each scan the QR code on the other's screen. Only this phone opens the pairing
    /// dialog. The other phone reads the QR code on its normal ticket scanning screen.
    /// </summary>
    public async Task PairWithAsync(DoorPhone other)
    {
        await StartPairingAsync();
        await other.TapAsync("start");
        await other.ScanScreenOfAsync(this);
        await ScanScreenOfAsync(other);
        await Task.WhenAll(StopCameraAsync(), other.StopCameraAsync());
    }

    /// <summary>
    /// Starts recording the "spares" messages that phones exchange over WebRTC. These messages set up spare
    /// connections, which the phones switch to if their current connection breaks.
    /// </summary>
    public Task WatchSpareConnectionsAsync() =>
        EvaluateAsync(
            """
            (() => {
              const channels = self.watchedChannels = new Map();
              const { send } = RTCDataChannel.prototype;
              const note = (channel, direction, text) => {
                const { kind, generation } = JSON.parse(text);
                if (kind === 'spares') channels.get(channel)[direction] = generation;
              };
              RTCDataChannel.prototype.send = function (text) {
                if (!channels.has(this)) {
                  channels.set(this, {});
                  this.addEventListener('message', ({ data }) => note(this, 'received', data));
                }
                note(this, 'sent', text);
                send.call(this, text);
              };
            })()
            """
        );

    /// <summary>
    /// Waits until exactly one data channel is open, and both phones have announced their spare connections on it. Call
    /// <see cref="WatchSpareConnectionsAsync"/> first.
    /// </summary>
    public Task WaitForSpareConnectionsAsync() =>
        WaitUntilAsync(
            """
            (() => {
              const open = [...watchedChannels].filter(([channel]) => channel.readyState === 'open').map(([, spares]) => spares);
              return open.length === 1 && open[0].sent !== undefined && open[0].sent === open[0].received;
            })()
            """
        );

    /// <summary>Stops the simulated video and switches the camera off.</summary>
    public Task StopCameraAsync() =>
        EvaluateAsync($"clearInterval(self.filming), {BuildElementScript("stop")}.click()");

    public ValueTask DisposeAsync() => Chromium?.DisposeAsync() ?? _firefox?.DisposeAsync() ?? ValueTask.CompletedTask;

    protected override async Task<string> EvaluateToStringAsync(string expression) =>
        Chromium is null
            ? (await _firefox!.EvaluateAsync(expression))!
            : await Chromium.Page.EvaluateAsync<string>(expression);

    private async Task LoadAsync()
    {
        await (Chromium?.Page.GotoAsync(_readerUrl.ToString()) ?? _firefox!.GoToAsync(_readerUrl.ToString()));
        await WaitUntilAsync($"{BuildElementScript("panel-scan")}.dataset.camera === 'on'");
        await StopCameraAsync();
    }
}
