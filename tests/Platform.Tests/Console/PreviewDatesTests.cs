using Actors.Api.Importing;

namespace Actors.Platform.Tests.StaffConsole;

public sealed class PreviewDatesTests
{
    [Theory]
    [InlineData("Is it (2027-01-01 – 2028-12-31)?", "Is it (1 January 2027 – 31 December 2028)?")]
    [InlineData("It ends on 2028-12-31.", "It ends on 31 December 2028.")]
    [InlineData("AT-2027-06-03, 2027-06-03.2 or 2027-06-03/B", "AT-2027-06-03, 2027-06-03.2 or 2027-06-03/B")]
    public void Localize_WritesOutDates_AndLeavesReferences(string text, string expected) =>
        Assert.Equal(expected, PreviewDates.Localize(text, Language.English));
}
