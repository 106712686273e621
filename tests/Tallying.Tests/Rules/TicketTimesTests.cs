using static Actors.Tallying.Tests.Rules.Schedules;

namespace Actors.Tallying.Tests.Rules;

public sealed class TicketTimesTests
{
    [Theory]
    [InlineData(27, "19:30", null, "27 March 2027, 19:30", null)]
    [InlineData(27, "19:30", "00:00", "27 March 2027, 19:30–24:00", 4.5)]
    [InlineData(27, "22:00", "05:00", "27 March 2027, 22:00–05:00", 6.0)]
    [InlineData(28, "22:00", "05:00", "27–28 March 2027, 22:00–05:00", 6.0)]
    [InlineData(28, "22:00", "01:00", "27–28 March 2027, 22:00–01:00", 26.0)]
    [InlineData(29, "18:00", "16:00", "27 March 2027, 18:00 – 29 March 2027, 16:00", 45.0)]
    public void Periods_OfAnUnlimitedTicket_AreTheEvents(
        int last,
        string start,
        string? end,
        string text,
        double? hours
    )
    {
        var times = TicketTimes.For(CreateRules(Days(27, last, start, end)), null, null, null);

        var period = Assert.Single(times.Periods);
        Assert.Equal(hours, (period.End - period.Start)?.TotalHours);
        Assert.Equal($"{text} (Europe/Paris)", times.Describe(Language.English));
    }

    [Theory]
    [InlineData("17 March 2027", 17, 17)]
    [InlineData("16–17 March 2027", 16, 17)]
    [InlineData("16 March 2027 · 18 March 2027", 16, 18)]
    public void Describe_DaysThatEndAtFour_NamesOnlyThoseDays(string text, int one, int other)
    {
        var rules = CreateRules(Days(16, 18), new TicketType("days", Windows: [Day(one), Day(other)]));

        Assert.Equal(text, TicketTimes.For(rules, "days", null, null).Describe(Language.English));
    }

    [Fact]
    public void Fingerprint_OfADayTicket_ChangesOnlyWithItsOwnTimes()
    {
        Assert.Equal(Get(Days(16, 18, "09:00", "18:00")), Get(Days(16, 19, "09:00", "18:00")));
        Assert.NotEqual(
            Get(Days(16, 18, "09:00", "18:00")),
            Get(Days(16, 18, "10:00", "18:00")),
            StringComparer.Ordinal
        );

        static string Get(EventDetails details) =>
            TicketTimes.For(CreateRules(details), null, At(17), At(18)).Fingerprint;
    }

    [Fact]
    public void Validity_UntilMidnight_NeverNamesTheNextDay()
    {
        var own = new TicketValidity(CreateRules(Days(27, 27)), Type: null, At(27), At(28));
        var evening = new TicketValidity(own.Rules, new("evening", Windows: [new(At(27, 18), At(28))]), null, null);

        Assert.Equal("Valid only on 27 Mar 2027.", own.Describe(Language.English));
        Assert.Equal("Valid until 27 Mar 2027.", (own with { Start = null }).Describe(Language.English));
        Assert.Equal("Valid only on 27 Mar 2027 from 18:00 to 24:00.", evening.Describe(Language.English));
    }
}
