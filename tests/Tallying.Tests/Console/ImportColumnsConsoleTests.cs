namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class ImportColumnsConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Menus_OfSharedAndIndirectlyReadColumns_SayWhatTheyBecome()
    {
        await using var page = await OpenAsync(
            "columns-labels",
            "Voornaam;Tussenvoegsel;Achternaam;Product;Paid;Phone\nAda;van;Dijk;Regular;yes;0601\nBo;;Kern;VIP;no;0602"
        );

        Assert.Equal("Part of the last name", GetUse(page, "B – Tussenvoegsel"));
        Assert.Equal("Ticket type + Category (part of the QR code)", GetUse(page, "D – Product"));
        Assert.Equal("Filters rows", GetUse(page, "E – Paid"));
        Assert.Equal(["Phone"], page.GetTexts("th.dropped"));
    }

    [Fact]
    public async Task TableAndFilter_WithABarcodeInALink_MaskIt()
    {
        await using var page = await OpenAsync(
            "columns-secrets",
            "Name;Barcode;Link\nAda;rs8a3p67jepqtbt9;https://shop.example/t/rs8a3p67jepqtbt9"
        );

        await page.SelectAsync("Leave out rows where column", "C – Link");

        Assert.Equal(["Ada", "••••bt9", "••••"], page.GetTexts(".import-sheet tbody td"));
        Assert.False(page.ShowsText("rs8a3p67"));

        await page.SelectAsync("B – Barcode", "Not imported");
        Assert.DoesNotContain(
            "rs8a3p67",
            string.Concat(page.GetTexts(".import-sheet, .import-filter")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Menu_PassingOverAFieldOfAnotherColumn_GivesItBack()
    {
        await using var page = await OpenAsync("columns-arrows", "Name;Club\nAda King;Otters");

        await page.SelectAsync("B – Club", "Full name");
        Assert.Equal("Not imported", GetUse(page, "A – Name"));
        await page.SelectAsync("B – Club", "Company");

        Assert.Equal("Full name", GetUse(page, "A – Name"));
    }

    [Fact]
    public async Task Import_WithoutANameColumn_AsksForItInsteadOfRefusingRows()
    {
        await using var page = await OpenAsync("columns-nameless", "Name;Desk\nAda King;1\nBo Kern;2");

        await page.SelectAsync("A – Name", "Not imported");

        page.ShouldShow("Which column holds the names?");
        page.ShouldHaveNoRow("Refused");
        await page.SubmitExpectingErrorAsync("First choose the column");
    }

    [Fact]
    public async Task ChangingTheHeaderLine_KeepsTheChoices()
    {
        await using var page = await OpenAsync("columns-header", "Name;Crew;Berth\nAda King;Otters;1\nBo Kern;Seals;2");
        await page.SelectAsync("B – Crew", "Ticket type");
        await page.TickRowAsync("Keep C – Berth");

        await page.SelectAsync("Column names", "not in the file");
        await page.SelectAsync("Column names", "in line 1");

        Assert.Equal("Ticket type", GetUse(page, "B – Crew"));
        Assert.Equal("Extra detail", GetUse(page, "C – Berth"));
        Assert.Equal("2", page.GetDefinitionValue("New"));
    }

    [Fact]
    public async Task KeptColumn_IsProposedInAnotherEvent_AndCanBeDiscarded()
    {
        const string Rows = "Name;Locker\nAda King;17";
        await using var first = await OpenAsync("columns-spring", Rows);
        await first.TickRowAsync("Keep B – Locker");
        await first.SubmitAsync();

        await using var page = await OpenAsync("columns-autumn", Rows);
        page.ShouldShow("a similar file in another event");
        Assert.Equal("Extra detail", GetUse(page, "B – Locker"));

        await page.ClickAsync("Discard these choices");
        Assert.Equal("Not imported", GetUse(page, "B – Locker"));
    }

    private static string GetUse(ConsolePage page, string column)
    {
        var menu = page.FindField(column);
        return menu.Children.Single(option => option.GetAttribute("value") == menu.GetAttribute("value")).TextContent;
    }

    private async Task<ConsolePage> OpenAsync(string slug, string rows)
    {
        await host.PutAsync($"/api/campaigns/{slug}", new { name = slug });
        var page = await host.OpenPageAsync($"/console/campaigns/{slug}/import");
        await page.ChooseFileAsync("list.csv", Encoding.UTF8.GetBytes(rows));
        return page;
    }
}
