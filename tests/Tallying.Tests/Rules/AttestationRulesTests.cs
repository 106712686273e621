namespace Actors.Tallying.Tests.Rules;

public sealed class AttestationRulesTests
{
    private static readonly DateOnly s_first = new(2027, 3, 16);

    [Fact]
    public void GetDays_SeveralDays_WaitsForTheEndAndListsOnlyThoseAttended()
    {
        var rules = CreateRules(new("UTC", s_first, s_first.AddDays(3), null, new(9, 0), new(18, 0)));
        DateTimeOffset[] entries = [At(19, 9), At(16, 9), At(16, 14), At(17, 9)];

        Assert.Empty(AttestationRules.GetDays(rules, entries, At(19, 17)));
        var attestation = new Attestation("Ada", AttestationRules.GetDays(rules, entries, At(19, 18)), s_first);
        Assert.Equal(["16–17 March 2027", "19 March 2027"], attestation.FormatDays(Language.English));
    }

    [Fact]
    public void GetDays_EntryAfterMidnight_BelongsToTheEvening()
    {
        var rules = CreateRules(new("UTC", s_first, s_first, null, new(22, 0), new(6, 0)));

        Assert.Equal(s_first, Assert.Single(AttestationRules.GetDays(rules, [At(16, 23), At(17, 5)], At(18, 0))));
    }

    [Fact]
    public void GetDays_WithoutDates_LeavesOutToday() =>
        Assert.Equal(
            s_first,
            Assert.Single(AttestationRules.GetDays(CreateRules(new("UTC")), [At(16, 9), At(17, 9)], At(17, 20)))
        );

    [Fact]
    public void FormatHours_StatesThemOnlyIfTheEventHasAny()
    {
        var rules = CreateRules(new("UTC", s_first, s_first.AddDays(1), null, new(14, 0), new(18, 0)));

        Assert.Equal("Time of the event: 14:00–18:00", Attestation.FormatHours(rules, Language.English));
        Assert.Empty(Attestation.FormatHours(CreateRules(new("UTC", s_first)), Language.English));
    }

    private static DateTimeOffset At(int day, int hour) => new(2027, 3, day, hour, 0, 0, TimeSpan.Zero);

    private static EntryRules CreateRules(EventDetails details) =>
        EntryRules.CreateDefault("UTC") with
        {
            Event = details,
        };
}
