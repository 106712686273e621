namespace Actors.Browser.Tests.Tallying;

/// <summary>Phones in network namespaces of their own, with the server killed.</summary>
public sealed class LinkedPhonesTests : IAsyncLifetime
{
    private readonly List<DoorPhone> _phones = [];
    private ApiProcess _api = null!;
    private Door _door = null!;
    private Wifi _wifi = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _api = await ApiProcess.StartAsync(Token);
        _door = await Door.OpenAsync(_api, "concert", Token);
        _wifi = await Wifi.OpenAsync(_api);
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_phones.Select(phone => phone.DisposeAsync().AsTask()));
        await _wifi.DisposeAsync();
        _door.Dispose();
        await _api.DisposeAsync();
    }

    [Fact]
    public async Task ThreePhones_LinkedByTheServerInAChain_LetNobodyInTwiceAndOneBringsAllScans()
    {
        var guests = await InviteAsync(4);
        // the access point keeps A and C apart
        var a = await OpenAsync("Door A", isIsolated: true);
        var b = await OpenAsync("Door B", isFirefox: true);
        var c = await OpenAsync("Door C", isIsolated: true, direction: "both");
        await Task.WhenAll(a.ExpectAsync("doors", "Connected with Door B"), c.ExpectAsync("doors", "Connected with Door B"));
        await a.PictureAsync("links-1-online");

        // first the server falls silent, as behind a router that has lost its uplink
        await a.ExpectAsync("doors", "Door C");
        await _api.FreezeAsync();
        DoorPhone[] doors = [a, b, c];
        for (var door = 0; door < doors.Length; door++)
        {
            Assert.StartsWith("first", await doors[door].ScanAsync(guests[door], $"links-2-first-{door}"), StringComparison.Ordinal);
            await _api.KillAsync();
            await Task.WhenAll(doors.Select(phone => phone.ExpectAsync("counter", $"Inside: about {door + 1} ")));
            foreach (var other in doors.Where(phone => phone != doors[door]))
            {
                Assert.Matches($@"(?s)^seen.* by Door {"ABC"[door]} \(\d\d:\d\d", await other.ScanAsync(guests[door], "links-3-seen"));
            }
        }

        await a.ExpectAsync("doors", "Door C: relayed");
        await a.Chromium!.Page.CheckAppearanceAsync("links-4-chain");
        await a.TouchAsync("doors-list");
        await a.ExpectAsync("doors-dialog", "come through another phone");
        await a.Chromium.Page.CheckAppearanceAsync("links-5-doors");
        await a.TouchAsync("doors-close");

        // a mistake is taken back, and the first guest leaves by another door
        Assert.StartsWith("first", await a.ScanAsync(guests[3]), StringComparison.Ordinal);
        await c.ExpectAsync("counter", "about 4 ");
        await a.TouchAsync("last-scan-undo");
        await c.ExpectAsync("counter", "about 3 ");
        await c.TouchAsync("direction-exit");
        Assert.StartsWith("left", await c.ScanAsync(guests[0]), StringComparison.Ordinal);
        await a.ExpectAsync("counter", "about 2 ");

        // only C comes online
        await a.Chromium.CloseAsync();
        _phones.Remove(b);
        await b.DisposeAsync();
        await _api.RestartAsync(Token);
        await c.TouchAsync("sync");
        await c.ExpectAsync("pending", "Everything is sent");
        await c.ExpectAsync("counter", "Inside: 2");
        string[] all = ["Door A seen first", "Door A seen first", "Door A undo undone", "Door B seen first", "Door C exit left", "Door C seen first"];
        Assert.Equal(all, await ReadLogAsync());

        await a.RestartAsync();
        await a.ExpectAsync("pending", "Everything is sent");
        await a.ExpectAsync("counter", "Inside: 2");
        Assert.Equal(all, await ReadLogAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task TwoPhones_LinkedByHand_MakeUpWhatTheyMissedAfterABreakAndARestart(bool isFirefox)
    {
        var guests = await InviteAsync(4);
        var a = await OpenAsync("Door A", isIsolated: true);
        var b = await OpenAsync("Door B", isFirefox, isIsolated: true);
        await _api.KillAsync();
        await b.RestartAsync();
        Assert.StartsWith("first", await a.ScanAsync(guests[0]), StringComparison.Ordinal);
        await a.ExpectAsync("doors", "so that nobody gets in twice");
        await a.PictureAsync("hand-1-alone");

        // the access point isolates its clients
        await a.TouchAsync("doors-connect");
        await b.TouchAsync("doors-connect");
        await a.ExpectAsync("pairing", "Let the other phone scan this code");
        await a.PictureAsync("hand-2-code");
        await a.LookAtAsync(b);
        await a.PictureAsync("hand-3-scanned");
        await b.LookAtAsync(a);
        await Task.WhenAll(a.StopCameraAsync(), b.StopCameraAsync());
        await Task.WhenAll(a.ExpectAsync("pairing", "Turn on the hotspot"), b.ExpectAsync("pairing", "Turn on the hotspot"));
        await a.Chromium!.Page.CheckAppearanceAsync("hand-4-isolated");

        // in another order, and the second scan comes late
        await a.Host.IsolateAsync(isIsolated: false);
        await a.TouchAsync("pairing-retry");
        await b.TouchAsync("pairing-retry");
        await b.LookAtAsync(a);
        await b.StopCameraAsync();
        await b.ExpectAsync("pairing", "Have both scanned?");
        await a.LookAtAsync(b);
        await ExpectLinkedAsync(a, b, "hand-5-connected");
        await ExpectKnownAsync(b, guests[0], "Door A", inside: 1);

        await b.Host.SetOutOfReachAsync(isOut: true);
        await Task.WhenAll(a.ExpectAsync("doors", "Door B: out of reach"), b.ExpectAsync("doors", "Door A: out of reach"));
        Assert.StartsWith("first", await b.ScanAsync(guests[1]), StringComparison.Ordinal);
        await a.PictureAsync("hand-6-break");
        // longer than browsers keep a connection that nobody answers (RFC 7675)
        await Task.Delay(TimeSpan.FromSeconds(35), TimeProvider.System, Token);
        await a.ExpectAsync("doors", "Connect with the other door");
        await b.Host.SetOutOfReachAsync(isOut: false);
        await ExpectKnownAsync(a, guests[1], "Door B", inside: 2);

        // a link that stands again makes new spares; they serve when a phone comes back with another address
        await Task.Delay(TimeSpan.FromSeconds(5), TimeProvider.System, Token);
        await a.Host.LeaveAsync();
        await b.ExpectAsync("doors", "Door A: out of reach");
        Assert.StartsWith("first", await a.ScanAsync(guests[2]), StringComparison.Ordinal);
        await a.Host.JoinAsync(address: 99);
        await ExpectKnownAsync(b, guests[2], "Door A", inside: 3);

        // after a restart it knows what it had heard; both let one guest in, and are told when they are linked again
        await a.RestartAsync();
        await ExpectKnownAsync(a, guests[1], "Door B", inside: 3);
        await a.ExpectAsync("doors", "Door B: last heard");
        Assert.StartsWith("first", await a.ScanAsync(guests[3]), StringComparison.Ordinal);
        Assert.StartsWith("first", await b.ScanAsync(guests[3]), StringComparison.Ordinal);
        await a.PairWithAsync(b);
        await ExpectLinkedAsync(a, b);
        await Task.WhenAll(a.ExpectAsync("review", "1 point to check"), b.ExpectAsync("review", "1 point to check"));
        await Task.WhenAll(a.ExpectAsync("counter", "about 4 "), b.ExpectAsync("counter", "about 4 "));
        await a.PictureAsync("hand-7-conflict");
    }

    [Fact]
    public async Task Phones_OfAnotherEventOrOfAnEndedReader_AreRefusedAndHearNothing()
    {
        var guests = await InviteAsync(1);
        using var other = await Door.OpenAsync(_api, "other", Token);
        var stranger = await OpenAsync(await other.AddReaderAsync("Stranger", Token), isFirefox: false, isIsolated: false);
        var lostAddress = await _door.AddReaderAsync("Lost", Token);
        var lost = await OpenAsync(lostAddress, isFirefox: false, isIsolated: false);
        var a = await OpenAsync("Door A");
        await a.ExpectAsync("doors", "Connected with Lost");

        // a second tab takes the links over
        var second = await a.Chromium!.Browser.NewPageAsync();
        await second.GotoAsync(a.Chromium.Page.Url);
        await Assertions.Expect(second.Locator("#doors")).ToContainTextAsync("Connected with Lost");
        await a.RestartAsync();
        await a.ExpectAsync("doors", "Connected with Lost");

        // the lost phone does not hear that its reader has ended
        await lost.Chromium!.CloseAsync();
        await _door.EndReaderAsync(lostAddress, Token);
        await a.UntilAsync("document.getElementById('doors').hidden");
        await _api.KillAsync();
        await Task.WhenAll(a.RestartAsync(), lost.RestartAsync());
        Assert.StartsWith("first", await a.ScanAsync(guests[0]), StringComparison.Ordinal);

        await a.PairWithAsync(stranger);
        await Task.WhenAll(a.ExpectAsync("pairing", "not a reader of this event"), stranger.ExpectAsync("pairing", "not a reader of this event"));
        await a.PictureAsync("refused-stranger");
        await a.TouchAsync("pairing-close");
        await a.PairWithAsync(lost);
        await Task.WhenAll(a.ExpectAsync("pairing", "reader was ended"), lost.ExpectAsync("pairing", "refuses this reader"));

        foreach (var refused in (DoorPhone[])[stranger, lost])
        {
            Assert.Equal("0", await refused.RunAsync("""
                new Promise(resolve => indexedDB.open('actors').onsuccess = ({ target }) =>
                  target.result.transaction('pointage').objectStore('pointage').count().onsuccess = ({ target }) => resolve(target.result))
                """));
        }
    }

    private static async Task ExpectLinkedAsync(DoorPhone a, DoorPhone b, string? picture = null)
    {
        await a.ExpectAsync("app", "Connected with Door B");
        await a.PictureAsync(picture);
        await a.StopCameraAsync();
        await Task.WhenAll(a.ExpectAsync("doors", "Connected with Door B"), b.ExpectAsync("doors", "Connected with Door A"));
    }

    private static async Task ExpectKnownAsync(DoorPhone phone, string guest, string door, int inside)
    {
        await phone.ExpectAsync("counter", $"about {inside} ");
        Assert.Matches($"(?s)^seen.* by {door} ", await phone.ScanAsync(guest));
    }

    private async Task<List<string>> InviteAsync(int count)
    {
        string[] names = ["Ada Lovelace", "Grace Hopper", "Alan Turing", "Edsger Dijkstra"];
        return [.. (await Task.WhenAll(names[..count].Select(name => _door.AddCertificateAsync(name, Token)))).Select(guest => guest.QrText)];
    }

    private async Task<DoorPhone> OpenAsync(string name, bool isFirefox = false, bool isIsolated = false, string direction = "entry") =>
        await OpenAsync(await _door.AddReaderAsync(name, Token, direction: direction), isFirefox, isIsolated);

    private async Task<DoorPhone> OpenAsync(Uri address, bool isFirefox, bool isIsolated)
    {
        var host = await _wifi.AddHostAsync();
        await host.IsolateAsync(isIsolated);
        _phones.Add(await DoorPhone.OpenAsync(host, address, isFirefox));
        return _phones[^1];
    }

    private async Task<string[]> ReadLogAsync() =>
        [.. (await _door.ReadEventsAsync(Token)).Select(row => $"{row.GetProperty("readerName")} {row.GetProperty("type")} {row.GetProperty("outcome")}").Order(StringComparer.Ordinal)];
}
