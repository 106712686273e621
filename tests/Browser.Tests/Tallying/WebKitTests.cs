namespace Actors.Browser.Tests.Tallying;

/// <summary>The scanner in Safari's engine, with the faults that iOS causes.</summary>
public sealed class WebKitTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Scanner_StorageProcessKilledOnlineAndOffline_KeepsScanningAndLosesNothing()
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await CameraPhone.StartAsync(BrowserEngine.WebKit, api.BaseAddress, Cancellation);
        using var campaign = await api.CreateCampaignAsync();
        var (_, ada) = await campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        var (_, grace) = await campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        var (_, alan) = await campaign.AddCertificateAsync("Alan Turing", Cancellation);
        var (_, edsger) = await campaign.AddCertificateAsync("Edsger Dijkstra", Cancellation);
        var reader = await campaign.AddReaderAsync("North", Cancellation);
        await phone.OpenReaderAsync(reader, Cancellation);

        await phone.KillStorageProcessAsync(Cancellation);
        Assert.StartsWith("admitted:", await phone.ScanAsync(ada), StringComparison.Ordinal);
        await campaign.ExpectEntriesAsync(1);

        phone.GoOffline();
        Assert.StartsWith("admitted:", await phone.ScanAsync(grace), StringComparison.Ordinal);
        await phone.KillStorageProcessAsync(Cancellation);
        Assert.StartsWith("admitted:", await phone.ScanAsync(alan), StringComparison.Ordinal);
        Assert.StartsWith("duplicate:", await phone.ScanAsync(grace), StringComparison.Ordinal);
        // A reload would have removed the simulated devices.
        Assert.Equal("true", await phone.EvaluateAsync("'devices' in self"));

        await phone.OpenReaderAsync(reader, Cancellation);
        Assert.StartsWith("duplicate:", await phone.ScanAsync(alan), StringComparison.Ordinal);
        Assert.StartsWith("admitted:", await phone.ScanAsync(edsger), StringComparison.Ordinal);
        Assert.Equal("null", await phone.EvaluateAsync("document.querySelector('[data-notice=evicted]')"));

        phone.GoOnline();
        await phone.SyncAsync();
        await campaign.ExpectEntriesAsync(4);
    }

    [Fact]
    public async Task Scanner_InterruptedByACall_RestoresCameraSoundAndWakeLock()
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await CameraPhone.StartAsync(BrowserEngine.WebKit, api.BaseAddress, Cancellation);
        using var campaign = await api.CreateCampaignAsync();
        var (_, ada) = await campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        var pictures = await BarcodePicture.EncodeAsync([("QRCode", ada)], Cancellation);
        await phone.OpenReaderAsync(await campaign.AddReaderAsync("North", Cancellation), Cancellation);
        await phone.TapAsync("start");
        await phone.ExpectTextAsync("stage-hint", "Point at");
        Assert.Equal("1", await phone.EvaluateAsync("devices.wakeLocks.length"));

        await phone.EvaluateAsync("devices.interrupt()");
        await phone.WaitUntilAsync("!devices.tracks.at(-1).muted && devices.audioContexts.at(-1).state === 'running'");

        Assert.StartsWith("admitted:", await phone.ShowToCameraAsync(pictures[0]), StringComparison.Ordinal);
        await phone.WaitUntilAsync("devices.audioContexts.at(-1).noteCount > 0");
        await phone.TapAsync("recent-toggle");
        await phone.WaitUntilAsync("!devices.wakeLocks.at(-1).released");
    }

    [Fact]
    public async Task ScannerCheck_PhoneWithoutWebRtc_PassesEveryCheckExceptTheLink()
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await CameraPhone.StartAsync(BrowserEngine.WebKit, api.BaseAddress, Cancellation);
        var page = new Uri(api.BaseAddress, "/scanner-check");
        var pictures = await BarcodePicture.EncodeAsync([("EAN13", "4006381333931")], Cancellation);
        await phone.OpenAsync(page, Cancellation);
        await phone.EvaluateAsync("delete self.RTCPeerConnection");
        await phone.HoldInFrontOfCameraAsync(pictures[0]);

        await phone.ExpectTextAsync("run", "Start the test");
        await phone.TapAsync("run");
        // The page drops a sound that starts late, as it may on a busy machine.
        await phone.WaitUntilAsync(
            "devices.audioContexts[0].noteCount > 0 || document.getElementById('sound-again').click()"
        );
        await phone.TapAsync("sound-heard");
        await ExpectStatusAsync(phone, "camera", "passed");
        // The browser may refuse to make the storage persistent.
        await ExpectStatusAsync(phone, "storage", "passed", "warning");
        await ExpectStatusAsync(phone, "link", "failed");
        await ExpectStatusAsync(phone, "offline", "waiting");

        phone.GoOffline();
        await phone.OpenAsync(page, Cancellation);
        foreach (var check in new[] { "offline", "browser", "camera", "sound", "screen" })
        {
            await ExpectStatusAsync(phone, check, "passed");
        }
    }

    private static Task ExpectStatusAsync(CameraPhone phone, string check, params string[] statuses) =>
        phone.WaitUntilAsync(
            $"['{string.Join("', '", statuses)}'].includes(document.getElementById('check-{check}').dataset.status)"
        );
}
