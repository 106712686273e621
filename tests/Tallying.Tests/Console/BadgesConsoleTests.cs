namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class BadgesConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task BadgesPage_WithPrintableNames_PreviewsThemWithoutWarnings()
    {
        await SampleCampaign.CreateAsync(host, "badges-plain");
        await using var page = await host.OpenPageAsync("/console/campaigns/badges-plain/badges");

        await page.RefreshUntilAsync(() => page.ShowsText("Download PDF"));

        Assert.Single(page.GetTexts("[aria-label='Badge for Ada Lovelace'] svg"));
        Assert.Equal("1", page.GetDefinitionValue("Pages"));
        Assert.Empty(page.GetTexts(".badge-warning"));
    }

    [Fact]
    public async Task BadgesPage_WithACharacterThatNoFontHas_NamesTheAttendeeAndWhatToInstall()
    {
        // U+0378 is not assigned, so the test does not depend on the machine's fonts.
        const string Name = "Grace \u0378";
        await SampleCampaign.CreateAsync(host, "badges-font");
        await host.PostAsync(
            $"/qrcode/badges-font/save-certificate/{Guid.NewGuid()}",
            new { data = new { name = Name } }
        );
        await using var page = await host.OpenPageAsync("/console/campaigns/badges-font/badges");

        await page.RefreshUntilAsync(() => page.ShowsText("A font is missing for 1 badge"));

        Assert.Equal([Name], page.GetTexts(".badge-warning a"));
        page.ShouldShow("needs fonts-noto-cjk");
    }
}
