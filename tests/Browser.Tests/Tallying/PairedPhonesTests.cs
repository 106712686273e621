namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests phones that pair by scanning QR codes on each other's screens while the API is down.</summary>
/// <remarks>
/// The test spends most of its time waiting for WebRTC timeouts. There is one subclass per browser, so that xUnit runs
/// Chromium and Firefox in parallel.
/// </remarks>
public abstract class PairedPhonesTests(bool isFirefox)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task TwoPhones_PairedManually_CatchUpAfterADisconnectionAndARestart()
    {
        await using var api = await TestApi.StartAsync();
        await using var venue = await Venue.OpenAsync(api.BaseAddress, api.CreateClient());
        var guests = await venue.CreateTicketsAsync(4);
        var a = await venue.AddPhoneAsync("Door A", isIsolated: true);
        var b = await venue.AddPhoneAsync("Door B", isFirefox, isIsolated: true);
        await api.StopAsync();
        await b.RestartAsync();
        Assert.StartsWith("admitted", await a.ScanAsync(guests[0]), StringComparison.Ordinal);
        await a.ExpectTextAsync("doors", "to catch tickets used twice");
        await a.SaveScreenshotAsync("hand-1-alone");

        // Pairing fails while the access point isolates its clients.
        await a.StartPairingAsync();
        await b.StartPairingAsync();
        await a.ExpectTextAsync("pairing", "Scan this code with the other phone");
        await a.SaveScreenshotAsync("hand-2-code");
        await a.ScanScreenOfAsync(b);
        await a.SaveScreenshotAsync("hand-3-scanned");
        await b.ScanScreenOfAsync(a);
        await Task.WhenAll(a.StopCameraAsync(), b.StopCameraAsync());
        await Task.WhenAll(
            a.ExpectTextAsync("pairing", "Turn on the hotspot"),
            b.ExpectTextAsync("pairing", "Turn on the hotspot")
        );
        await a.Chromium!.Page.AssertAccessibleAndResponsiveAsync("hand-4-isolated");

        // Retry the pairing. This time B scans first. A waits until B's screen asks whether both QR codes were scanned.
        await Task.WhenAll(a.WatchSpareConnectionsAsync(), b.WatchSpareConnectionsAsync());
        await a.Host.IsolateAsync(isIsolated: false);
        await a.TapAsync("pairing-retry");
        await b.TapAsync("pairing-retry");
        await b.ScanScreenOfAsync(a);
        await b.StopCameraAsync();
        await b.ExpectTextAsync("pairing", "Scanned both codes?");
        await a.ScanScreenOfAsync(b);
        await ExpectLinkedAsync(a, b, "hand-5-connected");
        await ExpectAlreadyScannedAsync(b, guests[0], "Door A", inside: 1);

        // Firefox cannot revive a dropped connection, so the phones need their spare ones before they lose contact.
        await Task.WhenAll(a.WaitForSpareConnectionsAsync(), b.WaitForSpareConnectionsAsync());
        await b.Host.SetOutOfRangeAsync(isOutOfRange: true);
        await Task.WhenAll(
            a.ExpectTextAsync("doors", "Door B: out of range"),
            b.ExpectTextAsync("doors", "Door A: out of range")
        );
        Assert.StartsWith("admitted", await b.ScanAsync(guests[1]), StringComparison.Ordinal);
        await a.SaveScreenshotAsync("hand-6-break");
        // Wait in real time for WebRTC to drop the connection (consent timeout, RFC 7675). A fake clock cannot speed
        // this up.
        await Task.Delay(TimeSpan.FromSeconds(35), TimeProvider.System, Cancellation);
        await a.ExpectTextAsync("notices", "Connect to the other door");
        await Task.WhenAll(a.WatchSpareConnectionsAsync(), b.WatchSpareConnectionsAsync());
        await b.Host.SetOutOfRangeAsync(isOutOfRange: false);
        await ExpectAlreadyScannedAsync(a, guests[1], "Door B", inside: 2);

        // After reconnecting, the phones prepare new spare connections. With those, they can reconnect even if one
        // phone's IP address changes.
        await Task.WhenAll(a.WaitForSpareConnectionsAsync(), b.WaitForSpareConnectionsAsync());
        await a.Host.DisconnectAsync();
        await b.ExpectTextAsync("doors", "Door A: out of range");
        Assert.StartsWith("admitted", await a.ScanAsync(guests[2]), StringComparison.Ordinal);
        await a.Host.ConnectAsync(address: 99);
        await ExpectAlreadyScannedAsync(b, guests[2], "Door A", inside: 3);

        // After a restart, A still has the scans that it received. Both phones admit the same guest, and show the
        // conflict once they are linked again.
        await a.RestartAsync();
        await ExpectAlreadyScannedAsync(a, guests[1], "Door B", inside: 3);
        await a.ExpectTextAsync("doors", "Door B: last contact");
        Assert.StartsWith("admitted", await a.ScanAsync(guests[3]), StringComparison.Ordinal);
        Assert.StartsWith("admitted", await b.ScanAsync(guests[3]), StringComparison.Ordinal);
        await a.PairWithAsync(b);
        await ExpectLinkedAsync(a, b);
        await Task.WhenAll(
            a.ExpectTextAsync("review", "1 scan to review"),
            b.ExpectTextAsync("review", "1 scan to review")
        );
        await Task.WhenAll(a.ExpectTextAsync("counter", "about 4 "), b.ExpectTextAsync("counter", "about 4 "));
        await a.SaveScreenshotAsync("hand-7-conflict");
    }

    private static async Task ExpectLinkedAsync(DoorPhone a, DoorPhone b, string? picture = null)
    {
        await a.ExpectTextAsync("doors", "Connected to Door B");
        await a.SaveScreenshotAsync(picture);
        await a.StopCameraAsync();
        await Task.WhenAll(
            a.ExpectTextAsync("doors", "Connected to Door B"),
            b.ExpectTextAsync("doors", "Connected to Door A")
        );
    }

    private static async Task ExpectAlreadyScannedAsync(DoorPhone phone, string guest, string door, int inside)
    {
        await phone.ExpectTextAsync("counter", $"about {inside} ");
        Assert.Matches($"(?s)^duplicate.* by {door} ", await phone.ScanAsync(guest));
    }
}
