using static Actors.Tallying.Tests.Rules.Schedules;

namespace Actors.Tallying.Tests.Rules;

public sealed class PastEditionsTests
{
    private static readonly DateOnly s_lastDay = new(2027, 3, 10);
    private static readonly OwnValidity s_ticket = new(At(9), At(11));

    [Theory]
    [InlineData(90, 20, 15, true)]
    [InlineData(90, 20, 10, true)]
    [InlineData(90, 1, 15, true)]
    [InlineData(90, 1, 10, false)]
    [InlineData(2, 20, 15, true)]
    [InlineData(2, 20, 10, false)]
    public void Include_AfterCheckIns_HoldsExpiredTicketsAndLeftSeasons(int days, int newStart, int today, bool stays)
    {
        var attended = new DayRange(s_lastDay.AddDays(1 - days), s_lastDay);

        var past = new PastEditions([attended], CreateRules(Days(newStart, 30)), At(today));

        Assert.Equal(stays, past.Include(s_ticket));
        Assert.False(past.Include(new OwnValidity(At(12), At(13))));
    }

    [Fact]
    public void Include_PostponedAfterItsDate_HoldsNothing() =>
        Assert.False(new PastEditions([], CreateRules(Days(20, 21)), At(15)).Include(s_ticket));
}
