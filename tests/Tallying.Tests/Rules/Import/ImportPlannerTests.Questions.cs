using ClosedXML.Excel;

namespace Actors.Tallying.Tests.Rules;

// Files that could admit, lose or invent an attendee, and the questions that they raise.
public sealed partial class ImportPlannerTests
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
    public void Import_SampleFile_HasTheRightResultAndCanBeRepeated(string name, string query, string summary)
    {
        Assert.Equal(summary, ImportSample(name, $"suggestions=true&{query}"));
        Assert.Equal(
            summary.Replace("new", "unchanged", StringComparison.Ordinal),
            ImportSample(name, $"suggestions=true&{query}")
        );
    }

    [Fact]
    public void Preview_OfTheConference_KeepsTheAttendeeWithABadAddress() =>
        Assert.Matches(
            @"^799 new, 1 cancelled, line \d+ email_invalid$",
            ImportSample("conference-800.xlsx", "preview=true")
        );

    [Theory]
    [InlineData("hidden-rows.xlsx")]
    [InlineData("hidden-rows.xls")]
    public void Import_HiddenStruckAndTotalRows_FollowTheAnswers(string name)
    {
        Assert.Equal(
            "2 new, 1 refused, 2 skipped, line 5 name_missing, line 4 row_struck, line 6 row_summary",
            ImportSample(name, "answers=hidden:import,struck:skip,totals:skip")
        );
        Assert.Equal(["Ann Visible", "Bob FilteredOut"], ListAttendees().Select(holder => holder.Name));
    }

    [Fact]
    public void Import_WithValuesToLeaveOut_SkipsTheirRows() =>
        Assert.Equal(
            "1 new, 2 skipped, line 3 row_left_out, line 4 row_left_out",
            Import("Name;Bus\nAda;1\nBob;2\nCy;", "leaveOut=2:2|")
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
    public void Import_NameColumns_KeepGivenNameAndSurnameApart(string file, string expected)
    {
        Import(file);

        var name = Assert.Single(ListAttendees()).ReadHolder().Name;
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
    public void Preview_FileThatCouldAdmitLoseOrInventAnAttendee_Asks(string file, string id, string? suggestion)
    {
        var question = Assert.Single(ListOpenQuestions(file, ""));

        Assert.Equal((id, suggestion), (question.Id, question.Suggestion));
    }

    [Theory]
    [InlineData("Name\nAda\n\nWaiting list\nBob\nCy", "onHold")]
    [InlineData("Name\nAda\n\nReserves\nBob\nCy", null)]
    [InlineData("Nom;E-mail\nAda;a@example.org\nAnnulés\nBob;b@example.org\nCy;c@example.org", null)]
    [InlineData("Name;Email;Seat\nAda;a@example.org;A1\nReserves\nBob;b@example.org;A2\nCy;c@example.org;A3", null)]
    public void Import_RowsBelowAHeading_FollowTheAnswerForTheirSection(string file, string? suggestion)
    {
        var question = Assert.Single(ListOpenQuestions(file, ""));
        Assert.Equal((2, suggestion), (question.Count, question.Suggestion));

        var summary = Import(file, $"answers={question.Id}:invalid");

        Assert.StartsWith("1 new, 2 cancelled, 1 skipped", summary, StringComparison.Ordinal);
        Assert.Equal("Ada", Assert.Single(ListAttendees()).Name);
    }

    [Fact]
    public void Import_SeveralSections_EndAtTheNextHeadingButNotAtAName()
    {
        const string Rows = "Name\nAda\n\nWaiting list\nBob\n\nCy\nDi\nStaff:\nCancellara\nEd\nFay\nGus";
        var ids = ListOpenQuestions(Rows, "").ConvertAll(question => question.Id);
        Assert.Equal(3, ids.Count);

        Import(Rows, $"answers={ids[0]}:onHold,{ids[1]}:row,{ids[2]}:valid");

        var names = ListAttendees().Select(holder => holder.Name);
        Assert.Equal(["Ada", "Cancellara", "Ed", "Fay", "Gus"], names);
    }

    [Theory]
    [InlineData("Name;Job title;Dietary needs;Type\nAda;Clerk;Vegan;Guest\nBob;Student;;Press\nCy;Clerk;;Guest")]
    [InlineData("Name;Company;Organisation name\nAda;ACME;North\nBob;ACME;South\nCy;Globex;North")]
    [InlineData("List of names 2026\nName;Email\nAda;a@example.org\nBob;b@example.org")]
    public void Preview_OrdinaryColumnsAndTitles_RaiseNoQuestion(string file) =>
        Assert.Empty(ListOpenQuestions(file, ""));

    [Fact]
    public void Preview_TitleWithAColumnName_AsksAboutTheRealHeader()
    {
        const string Rows = "Organisation;ACME\nWho;Contact;Nr\nAda King;a@example.org;17\nBob Li;b@example.org;18";

        var questions = ListOpenQuestions(Rows, "");

        var header = Assert.Single(questions, question => question.Id == "headerLine");
        Assert.Contains("“Who”", header.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Import_CellLongerThanASpreadsheetAllows_RefusesOnlyItsRow()
    {
        var file = $"Name;Company\nAda;ACME\nBob;{new string('x', 40_000)}\nCy;ACME";

        Assert.Equal("2 new, 1 refused, line 3 too_long", Import(file));
    }

    [Theory]
    [InlineData("MwSt;6\nEndbetrag;36")]
    [InlineData("\nExported by the shop\nLast page")]
    public void Import_FooterOfSeveralRows_IsLeftOutAsAWhole(string footer)
    {
        var rows = "ABCD".Select(letter => $"{letter};5;{letter}@example.org\n");

        var summary = Import($"Name;Price;Email\n{string.Concat(rows)}{footer}", "answers=totals:skip");

        Assert.StartsWith("4 new, 2 skipped", summary, StringComparison.Ordinal);
    }

    [Fact]
    public void Import_RowWithAFormulaThatAddsUpTheRowsAbove_IsATotal()
    {
        using var book = new XLWorkbook();
        var sheet = book.AddWorksheet("Guests");
        sheet.FirstCell().InsertData((string[])["Name", "Ada", "Bob", "Einnahmen"]);
        sheet.Cell("B1").Value = "Price";
        sheet.Cell("B3").FormulaA1 = "SUM(C3:D3)";
        sheet.Cell("B4").FormulaA1 = "SUM(B2:B3)";
        using var file = new MemoryStream();
        book.SaveAs(file);

        var summary = Import(file.ToArray(), "answers=totals:skip");

        Assert.Equal("2 new, 1 skipped, line 4 row_summary", summary);
    }

    [Fact]
    public void Import_SameNameTwice_IsTwoTicketsThatAreFoundAgain()
    {
        const string Twice = "Name;Status\nAda;paid\nAda;";

        Assert.Equal(
            "1 new, 1 skipped, line 3 row_repeated",
            Import($"{Twice}paid", "preview=true&answers=repeated:skip")
        );
        Assert.Equal("2 new, line 3 row_repeated", Import($"{Twice}paid"));
        Assert.Equal("2 unchanged, line 3 row_repeated", Import($"{Twice}paid"));
        Assert.Equal("1 unchanged, 1 blocked, line 3 cancelled_blocked", Import($"{Twice}withdrawn"));
    }

    [Fact]
    public void Import_RepeatedRowThatWasSkipped_IsAnOpenQuestion()
    {
        const string Twice = "Name;Status\nAda;paid\nAda;paid";
        Import(Twice, "answers=repeated:skip");

        var open = ListOpenQuestions(Twice, "suggestions=true");

        Assert.NotEmpty(open);
        Assert.Single(ListAttendees());
        Assert.Equal("1 new, 1 unchanged, line 3 row_repeated", Import(Twice, "answers=repeated:separate"));
    }

    [Fact]
    public void Reimport_AfterChangesAtTheDesk_KeepsThemAndTakesTheFilesOtherChanges()
    {
        const string Row = "Name;Email;Ticket type;Company\nAda Kng;ada@exmaple.org;Day;";
        Import($"{Row}ACME");
        EditAtTheDesk("Ada King", "ada@example.org", new TicketEdit(Type: "vip"));

        Assert.Equal("1 updated, line 2 change_kept", Import($"{Row}Globex"));

        var ada = Assert.Single(ListAttendees());
        Assert.Equal(
            "Ada King ada@example.org vip Globex",
            $"{ada.Name} {ada.Email} {ada.Type} {ada.ReadHolder().Company}"
        );
        Assert.Equal("1 unchanged, line 2 change_kept", Import($"{Row}Globex"));
    }

    [Fact]
    public void Reimport_WithNewTicketNumbers_FindsATicketRenamedAtTheDesk()
    {
        Import("Name;Email\nAda Kng;ada@example.org");
        EditAtTheDesk("Ada King", "ada@example.org");

        var summary = Import("Name;Email;Ticket #\nAda Kng;ada@example.org;7");

        Assert.Equal("1 updated, line 2 change_kept", summary);
        var ada = Assert.Single(ListAttendees());
        Assert.Equal("Ada King 7", $"{ada.Name} {ada.Reference}");
    }

    [Fact]
    public void Reimport_OfAValueChangedOnBothSides_Asks()
    {
        const string Later = "Name;Email;Ticket #\nAda;file@example.org;1";
        Import("Name;Email;Ticket #\nAda;old@example.org;1");
        EditAtTheDesk("Ada", "desk@example.org");

        Assert.Equal("conflicts", Assert.Single(ListOpenQuestions(Later, "")).Id);
        Assert.Equal("1 updated, line 2 change_replaced", Import(Later, "answers=conflicts:file"));
        Assert.Equal("file@example.org", Assert.Single(ListAttendees()).Email);
    }

    [Fact]
    public void Import_OverATicketWithoutABaseline_AsksAndSuggestsKeepingIt()
    {
        const string Rows = "Name;Ticket #\nAda Kng;1";
        AddByHand(data: [new("name", "Ada King")], metadata: [new("reference", "1")]);

        Assert.Equal("differences", Assert.Single(ListOpenQuestions(Rows, "")).Id);
        Assert.Equal("1 unchanged, line 2 change_kept", Import(Rows));
    }

    [Fact]
    public void Reimport_OfATicketUnblockedAtTheDesk_DoesNotBlockItAgain()
    {
        const string Row = "Name;Status\nAda;";
        Import($"{Row}paid");
        Import($"{Row}unpaid");
        EditAtTheDesk("Ada", "", new TicketEdit(Blocked: false));

        Assert.Equal("1 unchanged, line 2 change_kept", Import($"{Row}unpaid"));
        Assert.False(Assert.Single(ListAttendees()).Blocked);
    }
}
