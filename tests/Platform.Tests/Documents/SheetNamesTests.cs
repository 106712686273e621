using Actors.Spreadsheets;

namespace Actors.Platform.Tests.Documents;

public sealed class SheetNamesTests
{
    [Theory]
    [InlineData("'Entradas/salidas?'\n", 1, "Entradassalidas")]
    [InlineData("Filas rechazadas durante la importación", 1, "Filas rechazadas durante la imp")]
    [InlineData("Filas rechazadas durante la importación", 2, "Filas rechazadas durante la (2)")]
    [InlineData("\u20682027-01\u2069", 1, "2027-01")]
    [InlineData("[?]", 1, "Sheet")]
    public void Create_ReturnsANameThatExcelAccepts(string title, int number, string expected) =>
        Assert.Equal(expected, SheetNames.Create(title, number));
}
