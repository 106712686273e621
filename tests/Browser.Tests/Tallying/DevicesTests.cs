using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class DevicesTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task OneCameraWithoutATorch_HidesTheSwitchAndTorchButtons()
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await Phone.CreateAsync();
        CameraVideo.Write(phone.VideoPath, new CameraScene(null, 1));
        await phone.OpenAsync();
        var page = await OpenReaderAsync(api, phone);
        await page.OpenDetailsAsync();

        await Expect(phone.Page.Locator("#panel-scan")).ToHaveAttributeAsync("data-camera", "on");
        await Expect(phone.Page.Locator("#stop")).ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#torch")).ToHaveJSPropertyAsync("hidden", true);
        await Expect(phone.Page.Locator("#switch")).ToHaveJSPropertyAsync("hidden", true);
    }

    [Fact]
    public async Task TwoCameras_SwitchButton_SelectsTheOtherCamera()
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 2);
        var page = await OpenReaderAsync(api, phone);
        await page.OpenDetailsAsync();

        await Expect(phone.Page.Locator("#switch")).ToBeVisibleAsync();
        var before = await GetCameraIdAsync(phone);
        await phone.Page.Locator("#switch").ClickAsync();
        await phone.Page.WaitForFunctionAsync(
            "before => { const id = document.getElementById('video').srcObject?.getVideoTracks()[0]?.getSettings().deviceId; return id && id !== before; }",
            before
        );
        await Expect(phone.Page.Locator("#details")).Not.ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#panel-scan")).ToHaveAttributeAsync("data-camera", "on");
    }

    [Fact]
    public async Task NoCamera_ShowsAnExplanation()
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = await OpenReaderAsync(api, phone);

        await phone.Page.Locator("#start").ClickAsync();
        await page.ExpectTextAsync("#camera-message", "caméra");
        await page.SaveScreenshotAsync("no-camera");
    }

    private static async Task<ReaderPage> OpenReaderAsync(ApiServer api, Phone phone)
    {
        using var door = await api.CreateCampaignAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        return page;
    }

    private static Task<string> GetCameraIdAsync(Phone phone) =>
        phone.Page.EvaluateAsync<string>(
            "() => document.getElementById('video').srcObject.getVideoTracks()[0].getSettings().deviceId"
        );
}
