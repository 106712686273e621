using ClosedXML.Excel;

namespace Actors.Tallying.Tests.Rules;

// Columns whose values overrule their headers. The headers imitate real exports, and the rows are invented.
public sealed partial class ImportPlannerTests
{
    [Theory]
    [InlineData("fees-paid.csv", "4 new")]
    [InlineData("single-names.csv", "9 new")]
    [InlineData("one-alias-is-void.csv", "30 new")]
    public void Import_SampleFileWithMisleadingCells_NeedsNoAnswer(string name, string summary) =>
        Assert.Equal(summary, ImportSample(name, ""));

    [Theory]
    [InlineData(
        "Order #;Name;Total Paid;Fees Paid;Tax Paid;Attendee Status|1;Ada;$25.00;$0.00;$0.00;Attending"
            + "|2;Bo;$1,025.00;$1.79;$0.00;Checked In"
    )]
    [InlineData("Order #;Name;Price;Amount paid;Paid on|1;Ada;25;25;2027-01-02|2;Bo;0;0;")]
    [InlineData("Order #;Name;Paid;Refunded|1;Ada;Free;0.00|2;Bo;12.50;0.00|3;Cy;12.50;")]
    [InlineData("Order #;Name;Check-in date;Date of birth|1;Ada;2027-01-02 10:00;|2;Bo;;03/14/1990|3;Cy;;")]
    [InlineData("Order #;Name;Cancellation deadline;Expires|1;Ada;2027-03-01;2027-01-09|2;Bo;2027-03-01;2027-01-10")]
    [InlineData("Order #;Name;Cancel link;Status URL|1;Ada;https://example.org/c/1;https://example.org/s/1")]
    [InlineData(
        "Order #;Name;Approved by;Emergency contact;Billing city;Delivery|1;Ada;J. Roe;Ed Fox;Leeds;4 Mill Lane"
            + "|2;Bo;J. Roe;Di Orr;Leeds;19 Oak Road|3;Cy;K. Poe;Al Way;York;7 Elm Close"
    )]
    [InlineData(
        "Référence commande;Date de la commande;Statut de la commande;Nom participant;Montant payé;Montant remboursé"
            + "|1;02/09/2026 18:22;Validé;Ada;1 095,00 €;0,00 €|2;03/09/2026 09:10;Validé;Bo;70,00 €;0,00 €"
    )]
    [InlineData(
        "Bezahlt am;Bezahlter Betrag;Statusdatum;Name;Bestellnummer|14.01.2027;12,50 EUR;14.01.2027;Ada;1"
            + "|15. Januar 2027;12,- EUR;15.01.2027;Bo;2"
    )]
    [InlineData("Name;Status;Registered|Ada;2027-01-02;2026-12-01|Bo;2027-01-03;2026-12-02")]
    [InlineData("First name;Last name;Seat|Ada;King;A1|Bo;;|Cy;Roy;A2|Di;;|Ed;Fox;A3||Fay;;|Gus;Orr;A4")]
    [InlineData("Nom;Prénom|King;Ada|;Bo|Roy;Cy|Fox;Ed||;Fay|Orr;Gus")]
    public void Import_AmountsDatesNamesAndAddresses_AreNoStatuses(string file)
    {
        var lines = file.Split('|');

        var summary = ImportAsAnswered(string.Join('\n', lines));

        Assert.Equal($"{lines.Count(line => line.Length > 0) - 1} new", summary);
    }

    [Theory]
    [InlineData("Name;Cancelled on|Ada;|Bo;2027-01-02|Cy;2027-01-03", "invalid")]
    [InlineData("Name;Cancelled on|Bo;2027-01-02|Cy;2027-01-03", null)]
    [InlineData("Nom;Date d’annulation|Ada;-|Bo;2 janv. 2027|Cy;03/01/2027 à 10h30", "invalid")]
    [InlineData("Name;Stornodatum|Ada;0000-00-00|Bo;02.01.2027|Cy;03.01.2027", "invalid")]
    [InlineData("Nom;Expiré le|Ada;|Bo;02/01/2027|Cy;03/01/2027", "invalid")]
    [InlineData("Name;Cancelled by|Ada;|Bo;Ed Fox|Cy;Ed Fox", null)]
    [InlineData("Name;Refund amount|Ada;0.00|Bo;25.00|Cy;-12.50", null)]
    [InlineData("Name;Paid on|Ada;2027-01-02|Bo;|Cy;n/a", null)]
    [InlineData("Order #;Name;Payment date|1;Ada;2027-01-02|2;Bo;|3;Cy;", null)]
    [InlineData("Name;Price;Paid|Ada;25.00;25.00|Bo;25.00;0.00|Cy;10.00;", null)]
    [InlineData("Bestellnummer;Name;Preis;Bezahlt|2;Bo;25,00 €;0,00 €|3;Cy;25,00 €;0,00 €", null)]
    [InlineData("Name;Paid|Ada;25.00|Di;25.00|Ed;10.00|Bo;later|Cy;later", null)]
    public void Import_RowsThatMayBeCancelledOrUnpaid_ShareOneQuestion(string file, string? suggestion)
    {
        file = file.Replace('|', '\n');
        var question = Assert.Single(ListOpenQuestions(file, ""));
        Assert.Equal((2, suggestion), (question.Count, question.Suggestion));

        var summary = ImportAsAnswered(file, $"answers={question.Id}:invalid");

        Assert.EndsWith("2 cancelled", summary, StringComparison.Ordinal);
        Assert.DoesNotContain(ListAttendees(), holder => holder.Name is "Bo" or "Cy");
    }

    [Theory]
    [InlineData("Name;Paid\nAda;25.00\nBo;0.00")]
    [InlineData("Name;Approved\nAda;2027-01-02\nBo;")]
    public void Import_GapThatCanBeHarmless_IsAWarning(string file) =>
        Assert.Equal("2 new, line 3 status_ignored", ImportAsAnswered(file));

    [Fact]
    public void Preview_DatesOfRowsThatAStatusRefuses_RaiseNoSecondQuestion()
    {
        const string Rows =
            "Order #;Name;Status;Paid at;Cancelled at\n1;Ada;paid;2027-01-02;\n2;Bo;cancelled;;2027-01-03";

        Assert.All(ListOpenQuestions(Rows, ""), question => Assert.Equal(3, question.Column));
    }

    [Fact]
    public void Import_AmountThatAnEarlierAnswerRefuses_StaysRefused()
    {
        var id = Importing.QuestionList.CreateId("status-2", "0.00");

        var summary = ImportAsAnswered("Name;Paid\nAda;25.00\nBo;0.00", $"answers={id}:invalid");

        Assert.Equal("1 new, 1 cancelled", summary);
    }

    [Fact]
    public void Import_WorkbookWithAmountsOfZeroAndADateOfCancellation_AsksOnlyAboutTheDate()
    {
        using var book = new XLWorkbook();
        object?[][] rows =
        [
            ["Order #", "Name", "Fees Paid", "Cancelled on"],
            [1, "Ada", 0, null],
            [2, "Bo", 0, new DateTime(2027, 1, 2)],
        ];
        book.AddWorksheet("Orders").FirstCell().InsertData(rows);
        using var file = new MemoryStream();
        book.SaveAs(file);

        Assert.Equal("1 new, 1 cancelled", Import(file.ToArray(), "answers=status-4-implied:invalid"));
    }

    [Fact]
    public void Preview_HeadingAmongSingleNames_IsStillAskedAbout()
    {
        const string Rows = "First name;Last name\nAda;King\nBo;\nCy;Roy\nDi;\n\nWaiting list;\nEd;Fox";

        Assert.Equal("onHold", Assert.Single(ListOpenQuestions(Rows, "")).Suggestion);
    }
}
