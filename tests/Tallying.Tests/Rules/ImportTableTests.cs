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

    private static ImportTable Read(string header, params string[] cells)
    {
        var rows = cells.Select((cell, index) => new SheetRow(index + 2, ["Ada", cell]));
        var sheet = new Sheet("Sheet", [new SheetRow(1, ["Name", header]), .. rows]);
        return ImportTable.FromBestSheet([sheet], AttendeeFields.All, headerLine: 1);
    }
}
