using ClosedXML.Excel;

namespace Actors.Permits.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class PermitRegisterConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Search_ForAValidPermitFromASource_FindsAndOpensIt()
    {
        var dossier = new SampleDossier().WithNumber(730_001);
        dossier.Json["metadata"]!["group"]!["type"] = "introduction";
        await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
        await using var page = await host.OpenPageAsync("/console/permits");

        await page.FillAsync("Search", "lovelace 730001");
        page.ShouldHaveRow("730001", "Ada Lovelace", "Valid");
        await page.ClickAsync("Ada Lovelace");

        page.ShouldShow("/permit#730001/1990-12-10");
        Assert.False(page.ShowsText("Correct the permit"));
        Assert.False(page.ShowsText("Replace the sheet"));
        page.ShouldShow("A lost sheet cannot be cancelled");
    }

    [Fact]
    public async Task PermitThatStartsLater_NamesItsFirstDayToClerkAndWarden_AndItsSheetCanBeReplaced()
    {
        const string Verdict = "Not valid today. Valid from Friday 1 March 2097.";
        await host.PostAsync(
            "/api/permits",
            new
            {
                number = 730_201,
                lastName = "Rowse",
                birthDate = "1965-02-03",
                starts = "2097-03-01",
                ends = "2097-12-31",
            }
        );
        await using var warden = await host.OpenPageAsync("/console/permits/lookup");
        await warden.FillAsync("Permit number", "730201");
        await warden.SubmitAsync();
        Assert.Equal(Verdict, Assert.Single(warden.GetTexts("h2.note.info")));

        await using var page = await host.OpenPageAsync("/console/permits/manual_730201");
        page.ShouldShow(Verdict);
        page.ShouldShow("#730201/1965-02-03");
        await page.ClickAndConfirmAsync("Replace the sheet", "cannot keep a finder from reading the name");

        page.ShouldShow("Check code");
        Assert.False(page.ShowsText("#730201/1965-02-03"));
    }

    [Fact]
    public async Task Clerk_EntersCorrectsWithdrawsReinstatesAndDeletesAPermit()
    {
        await using var page = await host.OpenPageAsync("/console/permits");
        await page.ClickAsync("New permit");
        await page.FillAsync("Last name", "Lefevre");
        await page.FillAsync("Date of birth", "1965-02-03");
        await page.FillAsync("Last day of the permit", "2001-01-01");
        await page.SubmitExpectingErrorAsync("The permit ends before it starts.");
        await page.FillAsync("Last day of the permit", "2098-01-01");
        page.ShouldShow("This permit does not end until 2098.");
        await page.SetCheckboxAsync("The year is correct");
        await page.SubmitAsync();
        await page.WaitUntilAsync(() => page.ShowsText("For the holder"));

        await page.ClickAsync("Correct the permit");
        await page.FillAsync("Last name", "Lefèvre");
        Assert.False(page.ShowsText("The year is correct"));
        await page.SubmitAsync();
        await page.ClickAndConfirmAsync("Withdraw the permit", "Withdraw the permit of Lefèvre?");
        page.ShouldShow("Withdrawn on");
        await page.ClickAndConfirmAsync("Reinstate the permit", "Reinstate the permit of Lefèvre?");
        Assert.Single(await host.ListItemsAsync("/api/permits?search=lefevre&status=valid"));
        await page.ClickAndConfirmAsync("Delete the permit", "for good?");
        Assert.Empty(await host.ListItemsAsync("/api/permits?search=lefevre"));
    }

    [Fact]
    public async Task Clerk_NamesADetail_EntersAndCorrectsItsValue_AndDeletesIt()
    {
        await using var import = await host.OpenPageAsync("/console/permits/import");
        await import.ChooseFileAsync("stalls.csv", "Name,Start,End,Pitch\nVosper,2026-01-01,2030-01-01,N1"u8.ToArray());
        await import.TickRowAsync("Keep D – Pitch");
        await import.WaitUntilAsync(() => import.ShowsText("Only the office sees new details."));

        await using var page = await host.OpenPageAsync("/console/permits/options");
        await page.ClickAsync("Add a detail");
        await page.FillAsync("Name", "Pitch");
        await page.SubmitAsync();
        await import.RefreshUntilAsync(() => !import.ShowsText("Only the office sees new details."));
        await page.ClickAsync("All permits");
        await page.ClickAsync("New permit");
        await page.FillAsync("Last name", "Vosper");
        await page.FillAsync("First day of the permit", "2026-01-01");
        await page.FillAsync("Last day of the permit", "2030-01-01");
        await page.FillAsync("Pitch", "North 12");
        await page.SubmitAsync();
        await page.WaitUntilAsync(() => page.ShowsText("For the holder"));
        page.ShouldShow("North 12");

        await page.ClickAsync("Correct the permit");
        await page.FillAsync("Pitch", "South 3");
        await page.SubmitAsync();
        Assert.Single(await host.ListItemsAsync("/api/permits?search=south3"));

        await using var warden = await host.OpenPageAsync("/console/permits/lookup");
        await warden.FillAsync("Permit number", "South 3");
        await warden.SubmitAsync();
        warden.ShouldShow("No permit has the number “South 3”.");
        warden.ShouldShow("a permit may still exist");

        await page.ClickAsync("All permits");
        await page.ClickAsync("Options");
        await page.ClickAndConfirmAsync("Delete", "its value in every permit");
        Assert.Empty(await host.ListItemsAsync("/api/permits?search=south3"));
    }

    [Fact]
    public async Task Clerk_RenewsFromTheListAndFromThePermit_AndTakesBothBack()
    {
        const string Valid = "/api/permits?search=finch&status=valid";
        await host.PostAsync(
            "/api/permits",
            new
            {
                number = 730_101,
                lastName = "Finch",
                starts = "2020-01-01",
                ends = "2020-12-31",
            }
        );
        await using var page = await host.OpenPageAsync("/console/permits");

        await page.TickRowAsync("Select Finch");
        await page.ClickAsync("Renew");
        page.ShouldShow("1 new term");
        page.ShouldShow("Finch · 730101");
        Assert.Empty(await host.ListItemsAsync(Valid));
        await page.SubmitAsync();
        Assert.Single(await host.ListItemsAsync(Valid));
        await using var imports = await host.OpenPageAsync("/console/permits/import");
        imports.ShouldShow("Undo the renewal");
        await page.ClickAndConfirmAsync("Undo the renewal", "Remove the new terms?");
        Assert.Empty(await host.ListItemsAsync(Valid));

        await page.ClickAsync("Finch");
        await page.ClickAsync("Renew the permit");
        page.ShouldShow("The permit is not valid from");
        await page.SubmitAsync();
        Assert.Single(await host.ListItemsAsync(Valid));
        await page.ClickAndConfirmAsync("Remove term 2", "only during its other terms");
        Assert.Empty(await host.ListItemsAsync(Valid));
    }

    [Fact]
    public async Task UndoOfARenewal_AfterCorrections_KeepsAndNamesOnlyThePermitWhoseTermsChanged()
    {
        var permit = new
        {
            number = 730_121,
            lastName = "Goff",
            starts = "2020-01-01",
            ends = "2096-12-31",
        };
        var other = permit with { number = 730_122, lastName = "Rossi" };
        await host.PostAsync("/api/permits", permit);
        await host.PostAsync("/api/permits", other);
        var term = new { starts = "2097-01-01", ends = "2097-12-31" };
        object[] permits = [new { id = "manual_730121", term }, new { id = "manual_730122", term }];
        await host.PostAsync("/api/permits/renew", new { permits });
        await host.PutAsync("/api/permits/manual_730121", permit with { lastName = "Le Goff" });
        await host.PutAsync("/api/permits/manual_730122", other with { ends = "2096-11-30" });
        await using var page = await host.OpenPageAsync("/console/permits");

        await page.ClickAsync("Undo the renewal");
        await page.WaitUntilAsync(() => page.ShowsText("Rossi · 730122"));
        await page.SubmitAsync();

        await page.WaitUntilAsync(() => page.ShowsText("The renewal is undone only for 1 permit."));
        page.ShouldShow("Rossi · 730122");
        var undone = Assert.Single(await host.ListItemsAsync("/api/permits?search=730121"))!;
        Assert.Equal("Le Goff", (string?)undone["lastName"]);
        Assert.Single(undone["terms"]!.AsArray());
    }

    [Fact]
    public async Task Withdraw_WhileTheHolderHasAnotherPermitWithTheReference_NamesIt()
    {
        var permit = new
        {
            number = 730_111,
            lastName = "Dunmore",
            reference = "RP-111",
            starts = "2020-01-01",
            ends = "2098-01-01",
            allowsDuplicate = true,
        };
        await host.PostAsync("/api/permits", permit);
        await host.PostAsync("/api/permits", permit with { number = 730_112 });
        await using var page = await host.OpenPageAsync("/console/permits/manual_730111");

        await page.ClickAndConfirmAsync("Withdraw the permit", "Dunmore");

        page.ShouldShow("This holder also has permit 730112");
    }

    [Fact]
    public async Task Clerk_RetypesTheWithdrawnPermitOfAClub_AndMustConfirmIt()
    {
        var old = await host.PostAsync(
            "/api/permits",
            new
            {
                lastName = "Yacht Club",
                starts = "2020-01-01",
                ends = "2098-01-01",
            }
        );
        await using var page = await host.OpenPageAsync($"/console/permits/{old["id"]}");
        await page.ClickAndConfirmAsync("Withdraw the permit", "Yacht Club");
        await page.ClickAsync("All permits");
        await page.ClickAsync("New permit");
        await page.FillAsync("Last name", "Yacht club");
        await page.FillAsync("Last day of the permit", "2097-01-01");
        await page.SetCheckboxAsync("The year is correct");

        await page.SubmitExpectingErrorAsync("was withdrawn");
        await page.SetCheckboxAsync("Save despite the other permit");
        await page.SubmitAsync();

        await page.WaitUntilAsync(() => page.ShowsText("Check code"));
    }

    [Fact]
    public async Task Preview_OfRowsThatAffectValidPermits_NamesTheConsequences()
    {
        await host.PostAsync(
            "/api/permits",
            new
            {
                number = 730_021,
                lastName = "Orr",
                birthDate = "1970-01-01",
                starts = "2020-01-01",
                ends = "2098-01-01",
                purpose = "Kayak",
            }
        );
        await using var page = await host.OpenPageAsync("/console/permits/import");

        await page.ChooseFileAsync(
            "moorings.csv",
            """
            Licence No,Owner,DOB,Purpose,Start date,Expiry date
            730021,Orr,1961-06-05,Kayak,2020-01-01,2021-01-01
            ,Orr,1961-06-05,Canoe,2020-01-01,2098-01-01
            """u8.ToArray()
        );

        page.ShouldShow("With these dates, it no longer is.");
        page.ShouldShow("the holder needs a new sheet or link");
        page.ShouldShow("Permit 730021 has this holder or reference");
    }

    [Fact]
    public async Task Clerk_ImportsAWorkbookWithDateCells_AndSeesWhichColumnsAreLeftOut()
    {
        XLCellValue[] headers = ["N°", "Nom", "Né(e) le", "Type", "Début", "Fin", "Quartier"];
        var born = new DateTime(1955, 11, 12, 0, 0, 0, DateTimeKind.Unspecified);
        XLCellValue[] values = [730_011, "Kerbrat", born, "Terrasse", born.AddYears(65), born.AddYears(140), "Port"];
        using var book = new XLWorkbook();
        var sheet = book.AddWorksheet();
        for (var index = 0; index < headers.Length; index++)
        {
            sheet.Cell(1, index + 1).Value = headers[index];
            sheet.Cell(2, index + 1).Value = values[index];
        }

        using var file = new MemoryStream();
        book.SaveAs(file);
        await using var page = await host.OpenPageAsync("/console/permits/import");

        await page.ChooseFileAsync("autorisations.xlsx", file.ToArray());
        page.ShouldHaveRow("Kerbrat", "730011", "12 November 1955", "12 November 2095", "New");
        page.ShouldShow("Columns that are not imported: G – Quartier");
        await page.SubmitAsync();

        var permit = Assert.Single(await host.ListItemsAsync("/api/permits?search=kerbrat&status=valid"));
        Assert.Contains("Terrasse", $"{permit}", StringComparison.Ordinal);
        await page.ClickAndConfirmAsync("Undo the import", "1 permit");
    }

    [Fact]
    public async Task Clerk_ImportsAFrenchFile_AndTakesItBack()
    {
        await using var page = await host.OpenPageAsync("/console/permits/import");
        await page.ChooseFileAsync(
            "autorisations.csv",
            "N°;Nom;Prénom;Né(e) le;Du;Au\n2026-042;Bérégovoy;Zoé;23/02/65;1er mars 2026;31/12/2098"u8.ToArray()
        );
        page.ShouldHaveRow("Zoé Bérégovoy", "23 February 1965");
        page.ShouldShow("Your own numbers are kept as references");
        await page.SubmitAsync();
        Assert.Single(await host.ListItemsAsync("/api/permits?search=beregovoy+2026-042"));

        await page.ClickAndConfirmAsync("Undo the import", "1 permit");

        Assert.Empty(await host.ListItemsAsync("/api/permits?search=beregovoy"));
    }
}
