namespace Actors.Printing.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class PrintingConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Staff_CanAddAMemberSetTheirQuotaAndRemoveThem()
    {
        const string Search = "/api/print/members?search=9000017";
        await using var page = await host.OpenPageAsync("/console/print/members");
        await page.ClickAsync("Add a member");
        await page.FillAsync("Last name", "Nguessan");
        await page.FillAsync("Member number", "9000017");
        await page.SubmitAsync();

        await page.ClickAsync("Set general limit");
        await page.FillAsync("Sheets a month", "900");
        await page.SubmitAsync();
        page.ShouldHaveRow("9000017", "900 sheets left");

        await page.ClickAsync("NGUESSAN", within: "9000017");
        await page.ClickAsync("Edit");
        await page.FillAsync("Last name", "Kouassi");
        await page.SelectAsync("Same person or another?", "The same person");
        await page.SubmitAsync();
        page.ShouldHaveRow("9000017", "KOUASSI");

        await page.ClickAsync("Set limit");
        await page.FillAsync("Sheets a month", "5");
        await page.SubmitAsync();
        await page.ClickAsync("Adjust quota");
        await page.SelectAsync("Action", "Deduct sheets");
        await page.FillAsync("Sheets", "6");
        await page.SubmitExpectingErrorAsync("Deduct fewer.");
        await page.FillAsync("Sheets", "3");
        await page.SubmitAsync();
        page.ShouldHaveRow("9000017", "2 sheets left");
        Assert.Equal(2, (int?)Assert.Single(await host.ListItemsAsync(Search))["left"]);

        await page.ClickAndConfirmAsync("Revoke printer links", "Revoke all printer links");
        page.ShouldShow("Nothing was revoked, because this member has no printer links.");

        await page.ClickAndConfirmAsync("Remove", "and cannot be undone");
        page.ShouldHaveNoRow("9000017");
        Assert.Empty(await host.ListItemsAsync(Search));
    }

    [Theory]
    [InlineData("9000051", "Le Fèvre", null, true)]
    [InlineData("9000052", "Martin", "The same person", true)]
    [InlineData("9000053", "Martin", "Another person", false)]
    public async Task Edit_OfALastName_AsksWhoseItIs_UnlessOnlyItsSpellingDiffers(
        string number,
        string surname,
        string? answer,
        bool isSamePerson
    )
    {
        var added = await host.PostAsync("/api/print/members", new { surname = "Lefevre", unionNumber = number });
        await using var page = await host.OpenPageAsync("/console/print/members");
        await page.ClickAsync("LEFEVRE", within: number);
        await page.ClickAsync("Edit");

        await page.FillAsync("Last name", surname);
        Assert.Equal(answer is not null, page.ShowsText("Same person or another?"));
        if (answer is not null)
        {
            await page.SelectAsync("Same person or another?", answer);
        }

        await page.SubmitAsync();

        var saved = Assert.Single(await host.ListItemsAsync($"/api/print/members?search={number}"));
        Assert.Equal(surname.ToUpperInvariant(), (string?)saved["surname"]);
        Assert.Equal(isSamePerson, (long?)saved["id"] == (long?)added["id"]);
    }

    [Fact]
    public async Task MemberImport_OfACyrillicFile_NamesItsCharacterSetAndCanBeUndone()
    {
        await using var page = await host.OpenPageAsync("/console/print/members/import", "fr");
        await page.ChooseFileAsync(
            "members.csv",
            CodePagesEncodingProvider.Instance.GetEncoding(1251)!.GetBytes("Фамилия;Номер\nЧайковский;7730001\nГлинка;")
        );
        page.ShouldShow("Actors a deviné windows-1251");

        await page.SelectAsync("Jeu de caractères", "Grec");
        page.ShouldHaveNoRow("ГЛИНКА");
        await page.SelectAsync("Jeu de caractères", "Cyrillique (Windows)");
        page.ShouldHaveRow("ГЛИНКА", "Il faut un numéro");
        await page.SubmitAsync();

        page.ShouldShow("L’import est terminé.");
        Assert.True((bool)await host.GetAsync("/print/is_union_member?surname=Чайковский&number=7730001&v=1"));

        await page.RefreshAsync();
        await page.ClickAndConfirmAsync("Annuler l’import", "ne pourront plus imprimer");
        Assert.Empty(await host.ListItemsAsync("/api/print/members?search=7730001"));
    }

    [Fact]
    public async Task HelpDesk_CanShowAFilesPinAndRemoveTheFile()
    {
        await host.PostAsync("/api/print/members", new { surname = "Lefèvre", unionNumber = "8000042" });
        var file = await host.PostAsync(
            "/print/file",
            new
            {
                surname = "Lefèvre",
                number = "8000042",
                filename = "thesis.pdf",
            }
        );
        var pin = (string)file["pin"]!;
        using var pdf = new ByteArrayContent(PdfBuilder.WithPageCount(3))
        {
            Headers = { ContentType = new("application/pdf") },
        };
        using var form = new MultipartFormDataContent { { pdf, "file", "thesis.pdf" } };
        using var uploaded = await host.AdminClient.PostAsync(
            $"/print/file/{pin}".ToUri(),
            form,
            TestContext.Current.CancellationToken
        );
        uploaded.EnsureSuccessStatusCode();
        await using var page = await host.OpenPageAsync("/console/print/files");
        await page.RefreshUntilAsync(() => page.ShowsText("thesis.pdf"));

        await page.ClickAsync("thesis.pdf");
        await page.ClickAsync("Show PIN");
        Assert.Equal(pin, page.GetDefinitionValue("PIN"));
        await page.ClickAsync("Close");

        await page.ClickAndConfirmAsync("Remove", "Remove “thesis.pdf”");
        page.ShouldHaveNoRow("thesis.pdf");
        Assert.Empty(await host.ListItemsAsync("/api/print/desk/files?search=thesis"));
    }

    [Fact]
    public async Task Staff_CanAddRenameAndRemoveATerminal()
    {
        await using var page = await host.OpenPageAsync("/console/print/terminals");
        await page.ClickAsync("Add with an API key");
        await page.FillAsync("Name", "Basement");
        await page.SubmitAsync();
        Assert.StartsWith("act_", Assert.Single(page.GetTexts(".copyable code")), StringComparison.Ordinal);

        await page.TickRowAsync("Select Basement");
        await page.ClickAsync("Update selected");
        Assert.Empty(page.GetTexts(".bulk"));

        await page.ClickAsync("Basement");
        await page.ClickAsync("Rename");
        await page.FillAsync("Name", "East wing");
        await page.SubmitAsync();
        page.ShouldHaveRow("East wing", "Never connected");
        Assert.Contains("East wing", await ListTerminalNamesAsync());

        await page.ClickAndConfirmAsync("Remove", "Remove “East wing”?");
        Assert.Empty(page.GetTexts(".copyable"));
        Assert.DoesNotContain("East wing", await ListTerminalNamesAsync());
    }

    private async Task<List<string?>> ListTerminalNamesAsync() =>
        [
            .. (await host.GetAsync("/api/print/terminals"))["items"]!
                .AsArray()
                .Select(terminal => (string?)terminal!["name"]),
        ];
}
