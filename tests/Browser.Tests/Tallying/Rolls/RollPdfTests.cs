namespace Actors.Browser.Tests.Tallying;

public sealed class RollPdfTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Pdf_WithManyScriptsAndAllDetails_KeepsEveryNameWhole()
    {
        string[] names =
        [
            "Nguyễn Thị Hường",
            "Ольга Чайковская",
            "山田花子",
            "प्रिया शर्मा",
            "Maria de los Ángeles Fernández de Córdoba y Álvarez de Toledo",
        ];
        var api = await SharedServer.GetAsync();
        var slug = TestApi.NewCampaignSlug();
        using var campaign = await api.CreateCampaignAsync(slug);
        foreach (var name in names)
        {
            await campaign.AddCertificateAsync(name, Cancellation);
        }

        using var client = api.CreateClient();
        var url = $"/api/campaigns/{slug}/zones/main/roll.pdf?details=seat&details=company&details=email&details=diet";
        var printout = new Printout(await client.GetByteArrayAsync(new Uri(url, UriKind.Relative), Cancellation));
        await printout.SaveAsync("roll-scripts");

        var page = Assert.Single(await printout.ReadPageTextsAsync());
        Assert.All(names, name => Assert.Contains($"{name} A 12", page, StringComparison.Ordinal));
    }
}
