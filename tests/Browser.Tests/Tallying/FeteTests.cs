using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>A village fête: Actors runs on a laptop without any setting, and a phone joins over Wi-Fi.</summary>
public sealed class FeteTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Organiser_WithoutARestart_LeadsAPhoneThroughTheCertificateToAScan()
    {
        Prerequisites.Require(Prerequisite.Certutil, Prerequisite.Shell);

        // Nothing listens on the port that this network forwards, so the phone has no way around the Wi-Fi.
        await using var wifi = await Wifi.OpenAsync(new($"http://127.0.0.1:{LoopbackPorts.Allocate()}"));
        var laptop = await wifi.AddHostAsync();
        var phoneHost = await wifi.AddHostAsync();
        await using var api = await ApiProcess.StartOnWifiAsync(laptop, Cancellation);
        await using var desk = await CreateAccountAsync(api);
        await desk.CreateEventAsync("Village fête");
        var ticket = await IssueTicketAsync(api, new Uri(desk.Page.Url).Segments[3].TrimEnd('/'));

        await desk.ClickAsync("Scanners");
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync("Gate");
        await desk.SubmitDialogAsync();
        await Expect(desk.Dialog).ToContainTextAsync("Phones cannot reach Actors yet.");
        await desk.Page.AssertAccessibleAndResponsiveAsync("fete-closed");
        await desk.ClickAsync("Open to the local network");
        await Expect(GetLink(desk)).ToHaveTextAsync("http://192.168.77.11:5444/ca");
        await desk.Page.AssertAccessibleAndResponsiveAsync("fete-certificate");
        var certificatePage = await GetLink(desk).InnerTextAsync();
        var fingerprint = await desk.Dialog.Locator("small code").InnerTextAsync();
        await desk.ClickAsync("Next");
        await Expect(GetLink(desk)).ToContainTextAsync("https://192.168.77.11:5443/");
        await Expect(desk.Dialog).ToContainTextAsync("Waiting for the phone");
        var scanner = new Uri(await GetLink(desk).InnerTextAsync());

        await using var phone = await Phone.CreateAsync(host: phoneHost);
        CameraVideo.Write(phone.VideoPath, new CameraScene(ticket, Seconds: 2));
        await InstallCertificateAsync(phone, certificatePage, fingerprint, scanner);
        var reader = new ReaderPage(phone);
        await reader.OpenAsync(scanner);
        await reader.ExpectTextAsync("#answer-name", "Ada Lovelace");
        await Expect(phone.Page.Locator("#answer:is([data-tone=admitted], [data-tone=duplicate])")).ToBeAttachedAsync();
        await reader.StopCameraAsync();
        await reader.WaitUntilReadyForOfflineUseAsync();
        await Expect(desk.Dialog).ToContainTextAsync("The scanner is open and online.");
        await desk.Page.AssertAccessibleAndResponsiveAsync("fete-arrived");
        await desk.ClickAsync("Close");
        await desk.ClickAsync("Attendees");
        await desk.ClickAsync("Present 1");

        // The laptop answers a public address on the same network, but Actors does not.
        await phoneHost.RunAsync("ip address add 203.0.113.9/32 dev wlan0");
        await laptop.RunAsync("ip route add 203.0.113.9 dev wlan0");
        Assert.Equal("200 1", await ProbeAsync(phoneHost, certificatePage));
        Assert.Equal("000 1", await ProbeAsync(phoneHost, $"--interface 203.0.113.9 {certificatePage}"));
        Assert.Equal("000 1", await ProbeAsync(phoneHost, $"--interface 203.0.113.9 {scanner}"));

        await api.StopAsync();
        await laptop.DisconnectAsync();
        await laptop.ConnectAsync(50);
        await api.RestartAsync(Cancellation);
        await desk.Page.ReloadAsync();
        await desk.ClickAsync("Scanners");
        await Expect(desk.MainContent).ToContainTextAsync("192.168.77.50:5443");
        await desk.Page.AssertAccessibleAndResponsiveAsync("fete-moved");
        var moved = new UriBuilder(scanner) { Host = "192.168.77.50" }.Uri;
        await reader.OpenAsync(moved);

        // A second network reaches the laptop, and Actors stays closed to it.
        await laptop.RunAsync("ip address add 10.20.0.1/24 dev wlan0");
        await phoneHost.RunAsync("ip address add 10.20.0.2/24 dev wlan0");
        Assert.Equal("000 1", await ProbeAsync(phoneHost, "http://10.20.0.1:5444/ca"));
        Assert.Equal("000 1", await ProbeAsync(phoneHost, "https://10.20.0.1:5443/console/sign-in"));
        Assert.Equal("200 1", await ProbeAsync(phoneHost, "https://192.168.77.50:5443/console/sign-in"));

        await desk.Page.GotoAsync("/console/settings/address");
        await desk.ClickAsync("Close to the local network");
        await desk.SubmitDialogAsync();
        await Expect(desk.StatusNotice).ToContainTextAsync("only on this computer again");
        Assert.Equal("000 0", await ProbeAsync(phoneHost, $"{moved}"));
        Assert.Equal("", (await laptop.RunAsync("ss -Htn state established sport = :5443")).Trim());
    }

    private static ILocator GetLink(ConsoleBrowser desk) => desk.Dialog.Locator(".copyable code");

    /// <summary>Returns the HTTP status, which is 000 without a response, and the number of connections made.</summary>
    private static async Task<string> ProbeAsync(WifiHost host, string arguments)
    {
        const string Curl = "curl --noproxy '*' -ks -o /dev/null -w '%{http_code} %{num_connects}'";
        return (await host.RunAsync($"{Curl} {arguments} || true")).Trim();
    }

    private static async Task<ConsoleBrowser> CreateAccountAsync(ApiProcess api)
    {
        var linkFile = Path.Combine(api.DataPath, "admin-link");
        await Poll.UntilAsync(() => File.Exists(linkFile), Cancellation);
        var link = (await File.ReadAllTextAsync(linkFile, Cancellation)).Trim();
        var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, link, token: null);
        await desk.Page.Locator("[name=name]").FillAsync("Claire Bernard");
        await desk.Page.Locator("[name=email]").FillAsync("claire@example.org");
        await desk.Page.Locator("[name=password]").FillAsync("lantern orchard quietly 47");
        await desk.Page.Locator("[name=password]").PressAsync("Enter");
        await Expect(desk.MainContent.Locator(".setup")).ToBeVisibleAsync();
        return desk;
    }

    private static async Task<string> IssueTicketAsync(ApiProcess api, string slug)
    {
        var admin = api.CreateClient(admin: false);
        var token = await File.ReadAllTextAsync(Path.Combine(api.DataPath, "admin-token"), Cancellation);
        admin.DefaultRequestHeaders.Authorization = new("Bearer", token.Trim());
        using var campaign = new CampaignClient(admin, slug);
        return (await campaign.AddCertificateAsync("Ada Lovelace", Cancellation)).QrText;
    }

    private static async Task InstallCertificateAsync(Phone phone, string page, string fingerprint, Uri scanner)
    {
        await phone.OpenAsync("en-GB");
        await phone.Page.GotoAsync(page);
        await Expect(phone.Page.Locator("code")).ToHaveTextAsync(fingerprint);
        await phone.Page.AssertAccessibleAndResponsiveAsync("fete-phone");
        var download = await phone.Page.RunAndWaitForDownloadAsync(() =>
            phone.Page.GetByText("Download the certificate").ClickAsync()
        );
        var authority = await File.ReadAllBytesAsync(await download.PathAsync(), Cancellation);
        var untrusted = await Assert.ThrowsAsync<PlaywrightException>(() => phone.Page.GotoAsync($"{scanner}"));
        Assert.Contains("ERR_CERT_AUTHORITY_INVALID", untrusted.Message, StringComparison.Ordinal);
        await phone.CloseAsync();
        await phone.TrustAuthorityAsync(authority);
        await phone.OpenAsync("en-GB");
    }
}
