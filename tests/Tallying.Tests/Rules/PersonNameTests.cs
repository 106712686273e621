namespace Actors.Tallying.Tests.Rules;

public sealed class PersonNameTests
{
    [Theory]
    [InlineData("Ada", "King", "Ada King")]
    [InlineData("", "King", "King")]
    [InlineData("小明", "王", "王小明")]
    [InlineData("花子", "山田", "山田 花子")]
    public void Join_Parts_UsesTheOrderOfTheirScript(string given, string surname, string expected) =>
        Assert.Equal(expected, PersonName.Join(given, surname));

    [Theory]
    [InlineData("Ana García López", "GARCIALOPEZ ANA")]
    [InlineData("Ana García Ruiz", "RUIZ ANAGARCIA")]
    public void SortKey_StoredParts_CountOnlyWhileTheyMakeUpTheName(string full, string expected)
    {
        var holder = TicketHolder.Read(
            [new TextPair("name", full)],
            [new TextPair("given_name", "Ana"), new TextPair("family_name", "García López")]
        );

        Assert.Equal(expected, holder.Name.SortKey);
    }
}
