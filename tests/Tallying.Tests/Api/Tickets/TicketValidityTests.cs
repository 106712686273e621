namespace Actors.Tallying.Tests.Api;

public sealed class TicketValidityTests
{
    private static readonly EntryRules s_rules = EntryRules.CreateDefault("UTC");
    private static readonly TicketType s_type = new("talks", Windows: [new(At(9), At(12)), new(At(14), At(18))]);

    [Fact]
    public void GetSpan_WithOwnDatesAndATypeWithPeriods_IsLimitedByBoth()
    {
        Assert.Equal(new TimeWindow(At(9), At(18)), new TicketValidity(s_rules, s_type, null, null).GetSpan());
        Assert.Equal(new TimeWindow(At(10), At(12)), new TicketValidity(s_rules, s_type, At(10), At(13)).GetSpan());
        Assert.Null(new TicketValidity(s_rules, s_type, At(12), At(14)).GetSpan());
    }

    [Fact]
    public void Describe_ATypeWithPeriods_ListsThem() =>
        Assert.Equal(
            "Valid only on 16 Mar 2036 from 09:00 to 12:00 and on 16 Mar 2036 from 14:00 to 18:00.",
            new TicketValidity(s_rules, s_type, null, null).Describe(Language.English)
        );

    private static DateTimeOffset At(int hour) => new(2036, 3, 16, hour, 0, 0, TimeSpan.Zero);
}
