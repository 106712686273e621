using Actors.Importing;

namespace Actors.Permits.Tests.Rules;

public sealed class WrittenDatesTests
{
    [Theory]
    [InlineData("1965-02-03 10:00:00", DateOrder.Unknown, "1965-02-03")]
    [InlineData("03/02/65", DateOrder.DayFirst, "1965-02-03")]
    [InlineData("2/3/05", DateOrder.MonthFirst, "2005-02-03")]
    [InlineData("1er août 1990", DateOrder.Unknown, "1990-08-01")]
    [InlineData("3 févr. 1990", DateOrder.MonthFirst, "1990-02-03")]
    [InlineData("August 3rd, 1990", DateOrder.DayFirst, "1990-08-03")]
    [InlineData("03-Jul-90", DateOrder.Unknown, "1990-07-03")]
    [InlineData("3. März 1990", DateOrder.Unknown, "1990-03-03")]
    [InlineData("3 de diciembre de 1990", DateOrder.Unknown, "1990-12-03")]
    [InlineData("3 мая 1990 г.", DateOrder.Unknown, "1990-05-03")]
    [InlineData("03/02/1965", DateOrder.Unknown, "")]
    [InlineData("31.02.1990", DateOrder.DayFirst, "")]
    [InlineData("3 jui 1990", DateOrder.DayFirst, "")]
    [InlineData("", DateOrder.DayFirst, "")]
    public void Read_DateInFiguresOrWords_IsReadWithoutGuessing(string text, DateOrder order, string expected) =>
        Assert.Equal(expected, $"{WrittenDates.Read(text, order, latest: new(2026, 12, 31)).Day:O}");
}
