namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests phones that pair by scanning each other's codes while the API is down.</summary>
/// <remarks>
/// The test mostly waits for WebRTC timeouts. Each browser has its own class so that they run in parallel.
/// </remarks>
public abstract class PairedPhonesTests(bool isFirefox)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task TwoPhones_PairedManually_CatchUpAfterADisconnectionAndARestart()
    {
        await using var api = await TestApi.StartAsync();
        await using var venue = await Venue.OpenAsync(api.BaseAddress, api.CreateClient());
        var guests = await venue.InviteAsync(4);
        var a = await venue.AddPhoneAsync("Door A", isIsolated: true);
        var b = await venue.AddPhoneAsync("Door B", isFirefox, isIsolated: true);
        await api.StopAsync();
        await b.RestartAsync();
        Assert.StartsWith("first", await a.ScanAsync(guests[0]), StringComparison.Ordinal);
        await a.ExpectAsync("doors", "so that nobody gets in twice");
        await a.SaveScreenshotAsync("hand-1-alone");

        // Pairing fails while the access point isolates its clients.
        await a.TouchAsync("doors-connect");
        await b.TouchAsync("doors-connect");
        await a.ExpectAsync("pairing", "Let the other phone scan this code");
        await a.SaveScreenshotAsync("hand-2-code");
        await a.ScanScreenOfAsync(b);
        await a.SaveScreenshotAsync("hand-3-scanned");
        await b.ScanScreenOfAsync(a);
        await Task.WhenAll(a.StopCameraAsync(), b.StopCameraAsync());
        await Task.WhenAll(
            a.ExpectAsync("pairing", "Turn on the hotspot"),
            b.ExpectAsync("pairing", "Turn on the hotspot")
        );
        await a.Chromium!.Page.CheckAppearanceAsync("hand-4-isolated");

        // Retry the pairing. This time B scans first, and A scans only after B has shown a reminder.
        await a.Host.IsolateAsync(isIsolated: false);
        await a.TouchAsync("pairing-retry");
        await b.TouchAsync("pairing-retry");
        await b.ScanScreenOfAsync(a);
        await b.StopCameraAsync();
        await b.ExpectAsync("pairing", "Have both scanned?");
        await a.ScanScreenOfAsync(b);
        await ExpectLinkedAsync(a, b, "hand-5-connected");
        await ExpectKnownAsync(b, guests[0], "Door A", inside: 1);

        await b.Host.SetOutOfReachAsync(isOut: true);
        await Task.WhenAll(
            a.ExpectAsync("doors", "Door B: out of reach"),
            b.ExpectAsync("doors", "Door A: out of reach")
        );
        Assert.StartsWith("first", await b.ScanAsync(guests[1]), StringComparison.Ordinal);
        await a.SaveScreenshotAsync("hand-6-break");
        // Wait in real time for WebRTC to drop the connection (consent timeout, RFC 7675). A fake clock cannot speed
        // this up.
        await Task.Delay(TimeSpan.FromSeconds(35), TimeProvider.System, Token);
        await a.ExpectAsync("doors", "Connect with the other door");
        await Task.WhenAll(a.WatchSparesAsync(), b.WatchSparesAsync());
        await b.Host.SetOutOfReachAsync(isOut: false);
        await ExpectKnownAsync(a, guests[1], "Door B", inside: 2);

        // After reconnecting, the phones prepare new spare connections. With those, they can reconnect even if one
        // phone's IP address changes.
        await Task.WhenAll(a.UntilSparesExchangedAsync(), b.UntilSparesExchangedAsync());
        await a.Host.LeaveAsync();
        await b.ExpectAsync("doors", "Door A: out of reach");
        Assert.StartsWith("first", await a.ScanAsync(guests[2]), StringComparison.Ordinal);
        await a.Host.JoinAsync(address: 99);
        await ExpectKnownAsync(b, guests[2], "Door A", inside: 3);

        // After a restart, A still has the scans that it received. Both phones admit the same guest, and show the
        // conflict once they are linked again.
        await a.RestartAsync();
        await ExpectKnownAsync(a, guests[1], "Door B", inside: 3);
        await a.ExpectAsync("doors", "Door B: last heard");
        Assert.StartsWith("first", await a.ScanAsync(guests[3]), StringComparison.Ordinal);
        Assert.StartsWith("first", await b.ScanAsync(guests[3]), StringComparison.Ordinal);
        await a.PairWithAsync(b);
        await ExpectLinkedAsync(a, b);
        await Task.WhenAll(a.ExpectAsync("review", "1 point to check"), b.ExpectAsync("review", "1 point to check"));
        await Task.WhenAll(a.ExpectAsync("counter", "about 4 "), b.ExpectAsync("counter", "about 4 "));
        await a.SaveScreenshotAsync("hand-7-conflict");
    }

    private static async Task ExpectLinkedAsync(DoorPhone a, DoorPhone b, string? picture = null)
    {
        await a.ExpectAsync("app", "Connected with Door B");
        await a.SaveScreenshotAsync(picture);
        await a.StopCameraAsync();
        await Task.WhenAll(
            a.ExpectAsync("doors", "Connected with Door B"),
            b.ExpectAsync("doors", "Connected with Door A")
        );
    }

    private static async Task ExpectKnownAsync(DoorPhone phone, string guest, string door, int inside)
    {
        await phone.ExpectAsync("counter", $"about {inside} ");
        Assert.Matches($"(?s)^seen.* by {door} ", await phone.ScanAsync(guest));
    }
}
