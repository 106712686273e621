namespace Actors.Tallying.Tests.Rules;

public sealed class SessionTextsTests
{
    [Theory]
    [InlineData(1, "Wednesday 13 January 2027, 14:30–15:30")]
    [InlineData(25, "Wednesday 13 January 2027, 14:30 – Thursday 14 January 2027, 15:30")]
    public void FormatName_UsesTheEventsTimeZone(int hours, string expected)
    {
        var start = new DateTimeOffset(2027, 1, 13, 13, 30, 0, TimeSpan.Zero);
        var session = new EventSession(Guid.NewGuid(), start, start.AddHours(hours));

        Assert.Equal(expected, SessionTexts.FormatName(Language.English, session, new("Europe/Paris")));
    }

    [Fact]
    public void CallOff_InFrench_IsNotTheWordThatClosesADialog()
    {
        var french = Languages.Find("fr")!;

        Assert.Equal("Annuler la séance", french.P("one session", "Call off"));
        Assert.Equal("Annuler les séances", french.P("selected sessions", "Call off"));
    }
}
