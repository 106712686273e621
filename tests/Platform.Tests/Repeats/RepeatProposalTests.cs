using Actors.Api.Repeats;

namespace Actors.Platform.Tests.Repeats;

public sealed class RepeatProposalTests
{
    private static readonly TimeZoneInfo s_paris = TimeZones.Find("Europe/Paris");

    [Theory]
    [InlineData("03-17 03-24 03-31", "FREQ=WEEKLY;BYDAY=WE")]
    [InlineData("01-03 01-17", "FREQ=WEEKLY;INTERVAL=2;BYDAY=SU")]
    [InlineData("01-06 02-06 03-06", "FREQ=MONTHLY")]
    [InlineData("01-12 02-09 03-09", "FREQ=MONTHLY;BYDAY=2TU")]
    [InlineData("01-06", null)]
    [InlineData("01-04 01-05 01-06", null)]
    [InlineData("01-06 01-13 01-21", null)]
    [InlineData("01-06 01-13 01-27", null)]
    [InlineData("01-27 02-24", null)]
    [InlineData("08-05 09-02 09-30 11-04", null)]
    public void Find_ForDates_ProposesOnlyTheOneRuleThatGivesThem(string days, string? pattern)
    {
        var proposals = RepeatProposal.Find(At(days, 10, 12), s_paris, hasSlots: true);

        Assert.Equal(pattern, proposals.SingleOrDefault()?.Rule.GetPattern());
    }

    [Fact]
    public void Find_OtherHoursOnSaturdays_ProposesARuleForEach_UnlessADateFitsNone()
    {
        TimeWindow[] times = [.. At("01-06 01-13", 10, 12), .. At("01-09 01-16", 14, 15), .. At("01-09 01-16", 15, 16)];

        var rules = RepeatProposal.Find(times, s_paris, hasSlots: true).Select(proposal => proposal.Rule);

        Assert.Equal(
            ["Wednesday 10–12 ", "Saturday 14–16 60"],
            rules.Select(rule => $"{rule.Start.DayOfWeek} {rule.Start:HH}–{rule.End:HH} {rule.SlotMinutes}")
        );
        Assert.Empty(RepeatProposal.Find([.. times, .. At("01-14", 20, 22)], s_paris, hasSlots: true));
    }

    private static IEnumerable<TimeWindow> At(string days, int from, int until) =>
        days.Split(' ')
            .Select(day => DateTime.Parse($"2027-{day}", CultureInfo.InvariantCulture))
            .Select(day => s_paris.ToWindow(day.AddHours(from), day.AddHours(until)));
}
