using ClosedXML.Excel;
using static Actors.ApiKit.ImportReports;

namespace Actors.Tallying.Tests.Api;

// Files that could admit, lose or invent an attendee, and the questions that they raise.
public sealed partial class ImportTests
{
    [Theory]
    [InlineData("indico.csv", "", "1 new, 2 cancelled")]
    [InlineData("hievents.csv", "", "2 new, 2 cancelled, line 4 on_hold")]
    [InlineData("pretix-checkinlist.csv", "", "3 new, 2 cancelled, line 4 on_hold, line 5 on_hold")]
    [InlineData("noheader.csv", "headerLine=0", "3 new")]
    [InlineData("onecolumn-comma.csv", "", "2 new")]
    [InlineData("vorname-name.csv", "", "2 new")]
    [InlineData("badge-names.csv", "", "15 new")]
    [InlineData("mail-idn.csv", "", "30 new")]
    public async Task Import_SampleFile_HasTheRightResultAndCanBeRepeated(string name, string query, string summary)
    {
        Assert.Equal(summary, await ImportSampleAsync(name, $"suggestions=true&{query}"));
        Assert.Equal(
            summary.Replace("new", "unchanged", StringComparison.Ordinal),
            await ImportSampleAsync(name, $"suggestions=true&{query}")
        );
    }

    [Fact]
    public async Task Preview_OfTheConference_KeepsTheAttendeeWithABadAddress() =>
        Assert.Matches(
            @"^799 new, 1 cancelled, line \d+ email_invalid$",
            await ImportSampleAsync("conference-800.xlsx", "preview=true")
        );

    [Theory]
    [InlineData("indico.csv", "answers=status-7-")]
    [InlineData("noheader.csv", "headerLine=")]
    [InlineData("hidden-rows.xlsx", "answers=hidden:")]
    public async Task Import_WithAnOpenQuestion_IsRefusedAndNamesTheParameter(string name, string parameter)
    {
        using var response = await PostImportFileAsync(new ByteArrayContent(SampleFiles.Read($"import/{name}")), "");

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "questions_open");
        Assert.Contains(parameter, (string?)problem["detail"], StringComparison.Ordinal);
        Assert.Empty(await ListAttendeesAsync());
    }

    [Theory]
    [InlineData("hidden-rows.xlsx")]
    [InlineData("hidden-rows.xls")]
    public async Task Import_HiddenStruckAndTotalRows_FollowTheAnswers(string name)
    {
        Assert.Equal(
            "2 new, 1 refused, 2 skipped, line 5 name_missing, line 4 row_struck, line 6 row_summary",
            await ImportSampleAsync(name, "answers=hidden:import,struck:skip,totals:skip")
        );
        Assert.Equal(["Ann Visible", "Bob FilteredOut"], (await ListAttendeesAsync()).Select(holder => holder.Name));
    }

    [Fact]
    public async Task Import_XlsWhoseSectorsFormALoop_IsRefused()
    {
        // Zeroing the first sector of the allocation table makes every chain lead to sector 0 for ever.
        var file = SampleFiles.Read("import/hidden-rows.xls");
        Array.Clear(file, (BitConverter.ToInt32(file, 76) + 1) * 512, 512);

        using var response = await PostImportFileAsync(new ByteArrayContent(file), "");

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "file_unreadable");
    }

    [Fact]
    public async Task Import_WithValuesToLeaveOut_SkipsTheirRows() =>
        Assert.Equal(
            "1 new, 2 skipped, line 3 row_left_out, line 4 row_left_out",
            await ImportAsync("Name;Bus\nAda;1\nBob;2\nCy;", "leaveOut=2:2|")
        );

    [Theory]
    [InlineData("Vorname;Name\nAnna;Müller", "Anna|Müller|Anna Müller")]
    [InlineData("Apellidos;Nombre\nGarcía López;Ana", "Ana|García López|Ana García López")]
    [InlineData("Name;First name\nAda King;Ada", "Ada|King|Ada King")]
    [InlineData("First name;Last name\n小明;王", "小明|王|王小明")]
    [InlineData("Guests of the gala\n\nName;Email\nAda King;a@example.org", "||Ada King")]
    [InlineData("Voornaam;Tussenvoegsel;Achternaam\nJan;van der;Berg", "Jan|van der Berg|Jan van der Berg")]
    [InlineData("Nombre;Primer apellido;Segundo apellido\nAna;García;López", "Ana|García López|Ana García López")]
    [InlineData("Nom participant;Prénom payeur\nLi Bo;Ada", "||Li Bo")]
    [InlineData("Ada;King;a@example.org", "Ada|King|Ada King")]
    public async Task Import_NameColumns_KeepGivenNameAndSurnameApart(string file, string expected)
    {
        await ImportAsync(file);

        var name = Assert.Single(await ListAttendeesAsync()).PersonName;
        Assert.Equal(expected, $"{name.Given}|{name.Surname}|{name.Full}");
    }

    [Theory]
    [InlineData("Name\nAda\nBob\nTotal participants", "totals", null)]
    [InlineData("Name\nAda\nBob\n2 Personen", "totals", null)]
    [InlineData("Organisation;ACME\nAda King;a@example.org;7\nBob Li;b@example.org;8", "headerLine", null)]
    [InlineData("Name;Vorname\nSum;Ada\nLi;Bo", "totals", null)]
    [InlineData("Name;Email\nAda;a@example.org\nNAME;E-Mail\nBob;b@example.org", "totals", "skip")]
    [InlineData("Gala;2027\nAda King;a@example.org\nBob Li;b@example.org", "headerLine", null)]
    [InlineData("Name;Quantity\nAda;3\nBob;1", "group-2", "quantity")]
    [InlineData("Buyer;Qty;Ticket type\nAda;2;Adult\nAda;2;Child", "group-2", null)]
    [InlineData("Name;Name\nAda;Bob", "group-2", null)]
    public async Task Preview_FileThatCouldAdmitLoseOrInventAnAttendee_Asks(string file, string id, string? suggestion)
    {
        var question = Assert.Single(await ListOpenQuestionsAsync(file, ""));

        Assert.Equal((id, suggestion), ((string?)question["id"], (string?)question["suggestion"]));
    }

    [Theory]
    [InlineData("Name\nAda\n\nWaiting list\nBob\nCy", "onHold")]
    [InlineData("Name\nAda\n\nReserves\nBob\nCy", null)]
    [InlineData("Nom;E-mail\nAda;a@example.org\nAnnulés\nBob;b@example.org\nCy;c@example.org", null)]
    [InlineData("Name;Email;Seat\nAda;a@example.org;A1\nReserves\nBob;b@example.org;A2\nCy;c@example.org;A3", null)]
    public async Task Import_RowsBelowAHeading_FollowTheAnswerForTheirSection(string file, string? suggestion)
    {
        var question = Assert.Single(await ListOpenQuestionsAsync(file, ""));
        Assert.Equal((2, suggestion), ((int)question["count"]!, (string?)question["suggestion"]));

        var summary = await ImportAsync(file, $"answers={question["id"]}:invalid");

        Assert.StartsWith("1 new, 2 cancelled, 1 skipped", summary, StringComparison.Ordinal);
        Assert.Equal("Ada", Assert.Single(await ListAttendeesAsync()).Name);
    }

    [Fact]
    public async Task Import_SeveralSections_EndAtTheNextHeadingButNotAtAName()
    {
        const string Rows = "Name\nAda\n\nWaiting list\nBob\n\nCy\nDi\nStaff:\nCancellara\nEd\nFay\nGus";
        var ids = (await ListOpenQuestionsAsync(Rows, "")).ConvertAll(question => (string?)question["id"]);
        Assert.Equal(3, ids.Count);

        await ImportAsync(Rows, $"answers={ids[0]}:onHold,{ids[1]}:row,{ids[2]}:valid");

        var names = (await ListAttendeesAsync()).Select(holder => holder.Name);
        Assert.Equal(["Ada", "Cancellara", "Ed", "Fay", "Gus"], names);
    }

    [Theory]
    [InlineData("Name;Job title;Dietary needs;Type\nAda;Clerk;Vegan;Guest\nBob;Student;;Press\nCy;Clerk;;Guest")]
    [InlineData("Name;Company;Organisation name\nAda;ACME;North\nBob;ACME;South\nCy;Globex;North")]
    [InlineData("List of names 2026\nName;Email\nAda;a@example.org\nBob;b@example.org")]
    public async Task Preview_OrdinaryColumnsAndTitles_RaiseNoQuestion(string file) =>
        Assert.Empty(await ListOpenQuestionsAsync(file, ""));

    [Fact]
    public async Task Preview_TitleWithAColumnName_AsksAboutTheRealHeader()
    {
        const string Rows = "Organisation;ACME\nWho;Contact;Nr\nAda King;a@example.org;17\nBob Li;b@example.org;18";

        var questions = await ListOpenQuestionsAsync(Rows, "");

        var header = Assert.Single(questions, question => (string?)question["id"] == "headerLine");
        Assert.Contains("“Who”", (string?)header["text"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Import_CellLongerThanASpreadsheetAllows_RefusesOnlyItsRow()
    {
        var file = $"Name;Company\nAda;ACME\nBob;{new string('x', 40_000)}\nCy;ACME";

        Assert.Equal("2 new, 1 refused, line 3 too_long", await ImportAsync(file));
    }

    [Theory]
    [InlineData("MwSt;6\nEndbetrag;36")]
    [InlineData("\nExported by the shop\nLast page")]
    public async Task Import_FooterOfSeveralRows_IsLeftOutAsAWhole(string footer)
    {
        var rows = "ABCD".Select(letter => $"{letter};5;{letter}@example.org\n");

        var summary = await ImportAsync($"Name;Price;Email\n{string.Concat(rows)}{footer}", "answers=totals:skip");

        Assert.StartsWith("4 new, 2 skipped", summary, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Import_RowWithAFormulaThatAddsUpTheRowsAbove_IsATotal()
    {
        using var book = new XLWorkbook();
        var sheet = book.AddWorksheet("Guests");
        sheet.FirstCell().InsertData((string[])["Name", "Ada", "Bob", "Einnahmen"]);
        sheet.Cell("B1").Value = "Price";
        sheet.Cell("B3").FormulaA1 = "SUM(C3:D3)";
        sheet.Cell("B4").FormulaA1 = "SUM(B2:B3)";
        using var file = new MemoryStream();
        book.SaveAs(file);

        using var response = await PostImportFileAsync(new ByteArrayContent(file.ToArray()), "answers=totals:skip");

        Assert.Equal("2 new, 1 skipped, line 4 row_summary", await ReadImportSummaryAsync(response));
    }

    [Fact]
    public async Task Import_SameNameTwice_IsTwoTicketsThatAreFoundAgain()
    {
        const string Twice = "Name;Status\nAda;paid\nAda;";

        Assert.Equal(
            "1 new, 1 skipped, line 3 row_repeated",
            await ImportAsync($"{Twice}paid", "preview=true&answers=repeated:skip")
        );
        Assert.Equal("2 new, line 3 row_repeated", await ImportAsync($"{Twice}paid"));
        Assert.Equal("2 unchanged, line 3 row_repeated", await ImportAsync($"{Twice}paid"));
        Assert.Equal("1 unchanged, 1 blocked, line 3 cancelled_blocked", await ImportAsync($"{Twice}withdrawn"));
    }

    [Fact]
    public async Task Import_RepeatedRowThatWasSkipped_IsAnOpenQuestion()
    {
        const string Twice = "Name;Status\nAda;paid\nAda;paid";
        await ImportAsync(Twice, "answers=repeated:skip");

        using var again = await PostImportFileAsync(new StringContent(Twice), "suggestions=true");

        await again.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "questions_open");
        Assert.Single(await ListAttendeesAsync());
        Assert.Equal("1 new, 1 unchanged, line 3 row_repeated", await ImportAsync(Twice, "answers=repeated:separate"));
    }

    [Fact]
    public async Task Import_WorkbookWithSeveralSheetsAndLongNumbers_AsksAndLosesNoDigits()
    {
        using var book = new XLWorkbook();
        book.AddWorksheet("Staff").FirstCell().InsertData((string[])["Name", "Cy"]);
        var sheet = book.AddWorksheet("Guests");
        sheet.FirstCell().InsertData((string[])["Name", "Ada", "Bob"]);
        sheet.Cell("B1").Value = "Ticket #";
        sheet.Cell("B2").Value = 42;
        sheet.Cell("B2").Style.NumberFormat.Format = @"00\-000";
        sheet.Cell("B3").Value = 91000001234500001d;
        using var file = new MemoryStream();
        book.SaveAs(file);

        using var open = await PostImportFileAsync(new ByteArrayContent(file.ToArray()), "");
        using var chosen = await PostImportFileAsync(new ByteArrayContent(file.ToArray()), "sheet=Guests");

        await open.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "questions_open");
        Assert.Equal("1 new, 1 refused, line 3 number_rounded", await ReadImportSummaryAsync(chosen));
        Assert.Equal("00-042", Assert.Single(await ListAttendeesAsync()).Reference);
    }

    [Fact]
    public async Task Import_Categories_MapToTheChosenTicketTypes()
    {
        const string Rows = "Name;Category\nBob;Sponsor\nCy;Guest\nDi;T-shirt";
        await ImportAsync("Name;Category\nAda;VIP");
        using var preview = await PostImportFileAsync(new StringContent(Rows), "preview=true");
        var ids = (await preview.ReadJsonAsync())["questions"]!.AsArray().Select(item => (string?)item!["id"]).ToList();

        var summary = await ImportAsync(Rows, $"answers={ids[0]}:type.vip,{ids[1]}:none,{ids[2]}:invalid");

        Assert.Equal("2 new, 1 cancelled", summary);
        Assert.Equal("vip,vip,", string.Join(',', (await ListAttendeesAsync()).Select(holder => holder.Type)));
        Assert.Single(await ListTicketTypesAsync());
    }

    [Fact]
    public async Task Reimport_AfterChangesAtTheDesk_KeepsThemAndTakesTheFilesOtherChanges()
    {
        const string Row = "Name;Email;Ticket type;Company\nAda Kng;ada@exmaple.org;Day;";
        await ImportAsync($"{Row}ACME");
        await EditAtTheDeskAsync("Ada King", "ada@example.org", new TicketChange(Type: "vip"));

        Assert.Equal("1 updated, line 2 change_kept", await ImportAsync($"{Row}Globex"));

        var ada = Assert.Single(await ListAttendeesAsync());
        Assert.Equal("Ada King ada@example.org vip Globex", $"{ada.Name} {ada.Email} {ada.Type} {ada.Company}");
        Assert.Equal("1 unchanged, line 2 change_kept", await ImportAsync($"{Row}Globex"));
    }

    [Fact]
    public async Task Reimport_WithNewTicketNumbers_FindsATicketRenamedAtTheDesk()
    {
        await ImportAsync("Name;Email\nAda Kng;ada@example.org");
        await EditAtTheDeskAsync("Ada King", "ada@example.org");

        var summary = await ImportAsync("Name;Email;Ticket #\nAda Kng;ada@example.org;7");

        Assert.Equal("1 updated, line 2 change_kept", summary);
        var ada = Assert.Single(await ListAttendeesAsync());
        Assert.Equal("Ada King 7", $"{ada.Name} {ada.Reference}");
    }

    [Fact]
    public async Task Reimport_OfAValueChangedOnBothSides_Asks()
    {
        const string Later = "Name;Email;Ticket #\nAda;file@example.org;1";
        await ImportAsync("Name;Email;Ticket #\nAda;old@example.org;1");
        await EditAtTheDeskAsync("Ada", "desk@example.org");

        Assert.Equal("conflicts", (string?)Assert.Single(await ListOpenQuestionsAsync(Later, ""))["id"]);
        Assert.Equal("1 updated, line 2 change_replaced", await ImportAsync(Later, "answers=conflicts:file"));
        Assert.Equal("file@example.org", Assert.Single(await ListAttendeesAsync()).Email);
    }

    [Fact]
    public async Task Import_OverATicketWithoutABaseline_AsksAndSuggestsKeepingIt()
    {
        const string Rows = "Name;Ticket #\nAda Kng;1";
        await _campaign.NewCertificateAsync(
            new { data = new { name = "Ada King" }, metadata = new { reference = "1" } }
        );

        Assert.Equal("differences", (string?)Assert.Single(await ListOpenQuestionsAsync(Rows, ""))["id"]);
        Assert.Equal("1 unchanged, line 2 change_kept", await ImportAsync(Rows));
    }

    [Fact]
    public async Task Reimport_OfATicketUnblockedAtTheDesk_DoesNotBlockItAgain()
    {
        const string Row = "Name;Status\nAda;";
        await ImportAsync($"{Row}paid");
        await ImportAsync($"{Row}unpaid");
        await EditAtTheDeskAsync("Ada", "", new TicketChange(Blocked: false));

        Assert.Equal("1 unchanged, line 2 change_kept", await ImportAsync($"{Row}unpaid"));
        Assert.False(Assert.Single(await ListAttendeesAsync()).Blocked);
    }

    private async Task EditAtTheDeskAsync(string name, string email, TicketChange? change = null)
    {
        var holder = Assert.Single(await ListAttendeesAsync());
        var command = new SaveCertificate(
            _campaign.Slug,
            Holder.SetField(holder.Data, HolderKeys.Name, name),
            Holder.SetField(holder.Metadata, HolderKeys.Email, email),
            holder.ValidityStart,
            holder.ValidityEnd,
            Ticket: change
        );
        await api.Services.GetRequiredService<IGrainFactory>().GetCertificateGrain(holder.Id).SaveAsync(command);
    }

    private async Task<string> ImportSampleAsync(string name, string query)
    {
        using var response = await PostImportFileAsync(new ByteArrayContent(SampleFiles.Read($"import/{name}")), query);
        return await ReadImportSummaryAsync(response);
    }

    private async Task<List<JsonNode>> ListOpenQuestionsAsync(string file, string query)
    {
        using var response = await PostImportFileAsync(new StringContent(file), $"preview=true&{query}");
        var questions = (await response.ReadJsonAsync())["questions"]!.AsArray();
        return [.. questions.OfType<JsonNode>().Where(question => question["answer"] is null)];
    }
}
