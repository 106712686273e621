using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class OrdinaryListTests
{
    [Theory]
    [InlineData("school-trip", "A – Surname", "lastName", "54")]
    [InlineData("food-bank", "B – Household", "name", "200")]
    [InlineData("general-meeting", "B – Nom", "lastName", "60")]
    public async Task Import_OfAnOrdinaryList_AsksNoQuestion(string list, string column, string field, string count)
    {
        var path = Repository.PathOf($"tests/samples/import/{list}.csv");
        await using var desk = await OpenImportAsync();

        await desk.ChooseFileAsync(
            "list.csv",
            await File.ReadAllBytesAsync(path, TestContext.Current.CancellationToken)
        );

        await Expect(desk.Field(column)).ToHaveValueAsync(field);
        await desk.Page.AssertAccessibleAndResponsiveAsync($"import-{list}", savesWholePage: true);
        await Expect(desk.MainContent).Not.ToContainTextAsync("Answer the questions");
        await ImportAsync(desk);
        await Expect(desk.DetailValue("New")).ToHaveTextAsync(count);
    }

    [Fact]
    public async Task Import_OfTheNextFile_KeepsTheSameDetailsAndLeavesOutTheSameRows()
    {
        const string Rows =
            "Name;Section;Seat;Product\nAda King;Choir;A1;Gala\nBo Kern;Brass;A2;Gala\nCy Lund;Brass;A3;Gala";
        await using var desk = await OpenImportAsync();
        await desk.ChooseFileAsync("first.csv", Encoding.UTF8.GetBytes(Rows));
        await desk.Field("Keep C – Seat").CheckAsync();
        await desk.Field("Leave out rows where column").SelectOptionAsync("B – Section");
        await desk.Field("Brass (2)").CheckAsync();
        await Expect(desk.DetailValue("Left out")).ToHaveTextAsync("2");
        await ImportAsync(desk);

        await desk.ClickAsync("Import another file");
        await desk.ChooseFileAsync("second.csv", Encoding.UTF8.GetBytes($"{Rows}\nDi Roy;Brass;A4;Gala"));

        await Expect(desk.DetailValue("Left out")).ToHaveTextAsync("3");
        await Expect(desk.Field("Keep C – Seat")).ToBeCheckedAsync();
        await Expect(desk.MainContent).ToContainTextAsync("an earlier import are preselected");
        await desk.Page.AssertAccessibleAndResponsiveAsync("import-recalled", savesWholePage: true);
    }

    private static async Task<ConsoleBrowser> OpenImportAsync()
    {
        var api = await SharedServer.GetAsync();
        var slug = TestApi.NewCampaignSlug();
        using var door = await api.CreateCampaignAsync(slug);
        return await ConsoleBrowser.OpenAsync(api.BaseAddress, $"/console/campaigns/{slug}/import");
    }

    private static async Task ImportAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Import", desk.MainContent.Locator("form"));
        await Expect(desk.MainContent).ToContainTextAsync("The import is finished.");
    }
}
