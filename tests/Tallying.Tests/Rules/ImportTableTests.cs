using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

public sealed class ImportTableTests
{
    [Theory]
    [InlineData("Mél", "email")]
    [InlineData("Adresse mél.", "email")]
    [InlineData("Mél de l’acheteur", "buyerEmail")]
    [InlineData("Formule", "type")]
    public void Header_OfAHandmadeList_IsRecognised(string header, string field) =>
        Assert.Equal(field, Assert.Single(Read(header, "1").Columns, pair => pair.Value == 2).Key.Name);

    [Theory]
    [InlineData("03/04/2027", "30/06/2027", DateOrder.DayFirst)]
    [InlineData("6/30/27", "3/4/27", DateOrder.MonthFirst)]
    [InlineData("03/04/2027", "2027-06-30", DateOrder.Unknown)]
    [InlineData("30/06/2027", "06/30/2027", DateOrder.Unknown)]
    public void Dates_ThatShowTheirOrder_NeedNoQuestion(string one, string other, DateOrder order)
    {
        var table = Read("Valid until", one, other);

        Assert.Equal(order, table.WithDetectedDateOrder().Dates);
        Assert.Equal(order is DateOrder.Unknown ? one : null, table.AmbiguousDateExample);
    }

    [Theory]
    [InlineData("Nom;Prénom|Hervin;Tom", "lastName:1 firstName:2")]
    [InlineData("Nombre;Apellidos|Ana;García López", "firstName:1 lastName:2")]
    [InlineData("Name;First name|Ada King;Ada", "name:1 firstName:2")]
    [InlineData("Nom;Prénoms|Hervin;Tom", "lastName:1 firstName:2")]
    [InlineData("Nom de l’enfant;Prénom de l’enfant|Hervin;Tom", "lastName:1 firstName:2")]
    [InlineData("Name;First aid|Ada;trained|Bo;trained", "name:1")]
    [InlineData("Student Last;Student First;Parent Name|King;Ada;Bo King", "lastName:1 firstName:2")]
    [InlineData("Card number;Household|1000;Hugo Lormel", "name:2")]
    [InlineData("Instrument;Player|Bass trombone;Ada King|Horn;Bo Li", "name:2")]
    [InlineData("Pupil name;Parent first name;Parent surname|Ada King;Bo;King", "name:1")]
    [InlineData("Child;Allergy|Emma;Peanuts|Liam;Gluten", "name:1")]
    [InlineData("Name;Parent first name|Emma;John", "name:1")]
    [InlineData("School;Pupil|Oak Park;Ada King|Oak Park;Bo Li|Elm Road;Cy Roy", "name:2")]
    [InlineData("Familienname;Rufname|Koch;Lea", "lastName:1 firstName:2")]
    [InlineData("Christian name;Surname|Ada;King", "firstName:1 lastName:2")]
    [InlineData("Surname;Parent name|King;Bo King", "lastName:1")]
    [InlineData("Who;Contact|Ada King;a@example.org", "name:1 email:2")]
    [InlineData("Barcode;Block|A7K2;North Stand", "barcode:1")]
    public void NameColumns_BelowAConfirmedHeader_AreFoundByHeadersAndValues(string file, string expected)
    {
        var columns = Parse(file, headerLine: 1).Columns.Where(pair => pair.Value > 0).OrderBy(pair => pair.Value);

        Assert.Equal(expected, string.Join(' ', columns.Select(pair => $"{pair.Key.Name}:{pair.Value}")));
    }

    [Theory]
    [InlineData("Pupil;Class", 1, false)]
    [InlineData("Ed Fox;teacher", 0, true)]
    [InlineData("Ed Fox;5A", 0, false)]
    [InlineData("Madonna;5A", 0, true)]
    public void FirstRow_WithoutKnownNames_IsTheHeaderIfSeveralCellsStandOut(string first, int line, bool isAsked)
    {
        var table = Parse($"{first}|Ada King;5A|Bo Li;5B|Cy Roy;5A|Di Orr;5B", headerLine: null);

        Assert.Equal((line, isAsked), (table.HeaderLine, table.PossibleHeader is not null));
    }

    [Theory]
    [InlineData("Ed Fox;5A;0639;", false)]
    [InlineData("Endbetrag;4;36;", true)]
    public void LastRow_WithoutTheAddressThatAllOthersHave_IsOddUnlessItNamesAPerson(string last, bool isOdd)
    {
        var rows = string.Concat(Enumerable.Repeat("Ada King;5A;0639;a@example.org|", 5));

        Assert.Equal(isOdd, OddRowFinder.FindLines(Parse($"Name;Class;Phone;Email|{rows}{last}", 1)).Contains(7));
    }

    [Theory]
    [InlineData("Ada;1;x|Bo;2;x||Total : 2 inscrits", false)]
    [InlineData("Ada;1;x|Bo;2;x|Total : 2 inscrits", true)]
    [InlineData("Woodwind|Ada;1;x||Brass|Bo;2;x", false)]
    [InlineData("Woodwind|Ada;1;x||Waiting list|Bo;2;x", true)]
    [InlineData("Ada;1;x|Bo;2;x||Effectif : 2", false)]
    [InlineData("Ada;1;x|Bo;2;x||Table 7", true)]
    [InlineData("Ada;1;x||Reserves|Bo;2;x", true)]
    public void ClosingTotalAndGroupHeadings_NeedNoAnswerIfTheyAreClear(string rows, bool isAsked)
    {
        var table = Parse($"Name;Seat;Meal|{rows}", headerLine: 1);
        var questions = new QuestionList(table);

        var screening = new RowScreening(table, questions, StatusChoices.ForTickets, (_, text) => text);

        Assert.Equal(isAsked, questions.Questions.Any(question => question.Answer is null));
        Assert.DoesNotContain(table.Rows, row => row.FilledCount == 1 && screening.GetStatus(row) is RowStatus.Valid);
    }

    [Theory]
    [InlineData("Email", "#N/A", true)]
    [InlineData("Valid until", "#VALEUR!", true)]
    [InlineData("Company", "#NV", true)]
    [InlineData("Company", "#1", false)]
    [InlineData("Shoe size", "#REF!", false)]
    public void ErrorOfAFormula_InAnImportedColumn_RefusesItsRow(string header, string cell, bool isRefused)
    {
        var table = Read(header, cell);

        Assert.Equal(isRefused ? "cell_error" : null, CellErrors.Find(table, table.Rows[0])?.Code);
    }

    private static ImportTable Parse(string file, int? headerLine)
    {
        var rows = file.Split('|').Select((line, index) => new SheetRow(index + 1, [.. line.Split(';')]));
        return ImportTable.FromBestSheet(
            [new Sheet("Sheet", [.. rows.Where(row => row.FilledCount > 0)])],
            AttendeeFields.All,
            headerLine: headerLine
        );
    }

    private static ImportTable Read(string header, params string[] cells)
    {
        var rows = cells.Select((cell, index) => new SheetRow(index + 2, ["Ada", cell]));
        var sheet = new Sheet("Sheet", [new SheetRow(1, ["Name", header]), .. rows]);
        return ImportTable.FromBestSheet([sheet], AttendeeFields.All, headerLine: 1);
    }
}
