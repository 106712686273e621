namespace Actors.Browser.Tests.Tallying;

/// <summary>
/// Tests phones that exchange scans directly while the API is down. Each phone runs in its own network namespace.
/// </summary>
public sealed class LinkedPhonesTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ThreePhones_LinkedInAChain_PreventDoubleEntry_AndOneUploadsAllScans()
    {
        await using var api = await ApiProcess.StartAsync(Cancellation);
        await using var venue = await Venue.OpenAsync(api.BaseAddress, api.CreateClient());
        var guests = await venue.CreateTicketsAsync(4);
        // Phones A and C cannot reach each other on the Wi-Fi network, so their scans must pass through B.
        var a = await venue.AddPhoneAsync("Door A", isIsolated: true);
        var b = await venue.AddPhoneAsync("Door B", isFirefox: true);
        var c = await venue.AddPhoneAsync("Door C", isIsolated: true, direction: "both");
        await Task.WhenAll(
            a.ExpectTextAsync("doors", "Connected to Door B"),
            c.ExpectTextAsync("doors", "Connected to Door B")
        );
        await a.SaveScreenshotAsync("links-1-online");

        // Freeze the API for the first scan, to simulate a router that has lost its internet connection. Kill the API
        // after that scan.
        await a.ExpectTextAsync("doors", "Door C");
        await api.FreezeAsync();
        DoorPhone[] doors = [a, b, c];
        for (var door = 0; door < doors.Length; door++)
        {
            Assert.StartsWith(
                "admitted",
                await doors[door].ScanAsync(guests[door], $"links-2-first-{door}"),
                StringComparison.Ordinal
            );
            await api.KillAsync();
            await Task.WhenAll(doors.Select(phone => phone.ExpectTextAsync("counter", $"Present: about {door + 1} ")));
            foreach (var other in doors.Where(phone => phone != doors[door]))
            {
                Assert.Matches(
                    $@"(?s)^duplicate.* by Door {"ABC"[door]} \(\d\d:\d\d",
                    await other.ScanAsync(guests[door], "links-3-seen")
                );
            }
        }

        await a.ExpectTextAsync("doors", "Door C: via another phone");
        await a.Chromium!.Page.AssertAccessibleAndResponsiveAsync("links-4-chain");
        await a.TapInDetailsAsync("doors");
        await a.ExpectTextAsync("doors-dialog", "arrive through another phone");
        await a.Chromium.Page.AssertAccessibleAndResponsiveAsync("links-5-doors");
        await a.TapAsync("doors-close");
        await a.TapAsync("details-close");

        // A mistaken scan is undone, and the first guest leaves through another door.
        Assert.StartsWith("admitted", await a.ScanAsync(guests[3]), StringComparison.Ordinal);
        await c.ExpectTextAsync("counter", "about 4 ");
        await a.TapAsync("last-scan-undo");
        await c.ExpectTextAsync("counter", "about 3 ");
        await c.TapAsync("direction-exit");
        Assert.StartsWith("left", await c.ScanAsync(guests[0]), StringComparison.Ordinal);
        await a.ExpectTextAsync("counter", "about 2 ");

        // Only C comes back online.
        await a.Chromium.CloseAsync();
        await venue.RemovePhoneAsync(b);
        await api.RestartAsync(Cancellation);
        await c.TapInDetailsAsync("sync");
        await c.ExpectTextAsync("pending", "All scans sent");
        await c.ExpectTextAsync("counter", "Present: 2");
        string[] all =
        [
            "Door A seen first",
            "Door A seen first",
            "Door A undo undone",
            "Door B seen first",
            "Door C exit left",
            "Door C seen first",
        ];
        Assert.Equal(all, await venue.ReadScanLogAsync());

        await a.RestartAsync();
        await a.ExpectTextAsync("pending", "All scans sent");
        await a.ExpectTextAsync("counter", "Present: 2");
        Assert.Equal(all, await venue.ReadScanLogAsync());
    }

    [Fact]
    public async Task Phones_OfAnotherCampaignOrARevokedReader_AreRejectedAndReceiveNoScans()
    {
        await using var api = await TestApi.StartAsync();
        await using var venue = await Venue.OpenAsync(api.BaseAddress, api.CreateClient());
        var guests = await venue.CreateTicketsAsync(1);
        using var other = await api.CreateCampaignAsync("other");
        var stranger = await venue.AddPhoneAsync(await other.AddReaderAsync("Stranger", Cancellation));
        var lostAddress = await venue.Campaign.AddReaderAsync("Lost", Cancellation);
        var lost = await venue.AddPhoneAsync(lostAddress);
        var a = await venue.AddPhoneAsync("Door A");
        await a.ExpectTextAsync("doors", "Connected to Lost");

        // When the reader is opened in a second tab, that tab takes over the connections to the other phones.
        var second = await a.Chromium!.Browser.NewPageAsync();
        await second.GotoAsync(a.Chromium.Page.Url);
        await Assertions.Expect(second.Locator("#doors")).ToContainTextAsync("Connected to Lost");
        await a.RestartAsync();
        await a.ExpectTextAsync("doors", "Connected to Lost");

        // Close the lost phone's browser first, so that it is not notified when its reader is revoked.
        await lost.Chromium!.CloseAsync();
        await venue.Campaign.RevokeReaderAsync(lostAddress, Cancellation);
        await a.WaitUntilAsync("document.getElementById('doors').hidden");
        await api.StopAsync();
        await Task.WhenAll(a.RestartAsync(), lost.RestartAsync());
        Assert.StartsWith("admitted", await a.ScanAsync(guests[0]), StringComparison.Ordinal);

        await a.PairWithAsync(stranger);
        await Task.WhenAll(
            a.ExpectTextAsync("pairing", "not a scanner for this event"),
            stranger.ExpectTextAsync("pairing", "not a scanner for this event")
        );
        await a.SaveScreenshotAsync("refused-stranger");
        await a.TapAsync("pairing-close");
        await a.PairWithAsync(lost);
        await Task.WhenAll(
            a.ExpectTextAsync("pairing", "scanner was deactivated"),
            lost.ExpectTextAsync("pairing", "rejected this scanner")
        );

        foreach (var refused in (DoorPhone[])[stranger, lost])
        {
            Assert.Equal(
                "0",
                await refused.EvaluateAsync(
                    """
                    new Promise(resolve => indexedDB.open('actors').onsuccess = ({ target }) =>
                      target.result.transaction('pointage').objectStore('pointage').count().onsuccess = ({ target }) => resolve(target.result))
                    """
                )
            );
        }
    }
}
