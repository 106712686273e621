using Actors.Privacy;

namespace Actors.Platform.Tests.Privacy;

public sealed class PersonMatchTests
{
    [Theory]
    [InlineData("muller zoe", true)]
    [InlineData("Jean Pierre", true)]
    [InlineData("ZOE.M@example.org", true)]
    [InlineData("Zoé ab-1234", true)]
    [InlineData("m@example.org", false)]
    [InlineData("example", false)]
    [InlineData("123", false)]
    [InlineData("Zoé Roy", false)]
    [InlineData(",", false)]
    public void IsMatch_Text_FindsPartsOfNamesButOnlyWholeIdentifiers(string text, bool expected) =>
        Assert.Equal(
            expected,
            new PersonMatch(text).IsMatch(["Zoé", "Müller", "zoe.m@example.org", "AB-1234", "with Jean-Pierre"])
        );

    [Theory]
    [InlineData("lefevre lucas", null)]
    [InlineData("lucas@example.org", null)]
    [InlineData("Hélène Lefèvre", "son of Hélène")]
    public void FindMention_Text_QuotesOnlyWhatTheIdentityLacks(string text, string? expected) =>
        Assert.Equal(
            expected,
            new PersonMatch(text).FindMention(["Lucas Lefèvre", "lucas@example.org"], ["Lefèvre", "son of Hélène"])
        );
}
