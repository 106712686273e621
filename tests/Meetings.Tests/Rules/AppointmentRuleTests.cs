using Actors.Api.Meetings;

namespace Actors.Meetings.Tests.Rules;

public sealed class AppointmentRuleTests
{
    private static readonly DateTimeOffset s_start = new(2027, 3, 1, 9, 0, 0, TimeSpan.Zero);
    private static readonly MeetingHost s_anna = new(1, "staff:anna", "Anna", s_start);

    [Theory]
    [InlineData("staff:me", -10, -10, true)]
    [InlineData("staff:anna", -10, 1, false)]
    [InlineData("staff:anna", -10, 2, true)]
    [InlineData("staff:anna", 5, 6, false)]
    [InlineData("staff:anna", 5, 7, true)]
    [InlineData("name:OUTSIDER", 0, 0, true)]
    public void Alerts_AColleague_OnlyIfTheHostIsLateOrHasNoAccount(string host, int arrival, int now, bool alerts)
    {
        var appointment = Create(0, s_anna with { Key = host });

        Assert.Equal(alerts, appointment.Alerts(["staff:me"], s_start.AddMinutes(arrival), s_start.AddMinutes(now)));
    }

    [Theory]
    [InlineData(29, "staff:anna", 1, true)]
    [InlineData(30, "staff:anna", 1, false)]
    [InlineData(0, "staff:karim", 1, false)]
    [InlineData(0, "staff:anna", 0, false)]
    public void ClashesWith_NeedsAnOverlapAndAPersonalLinkOfTheSameHost(int minute, string host, int link, bool clashes)
    {
        var other = Create(minute, s_anna with { Key = host, Link = link });

        Assert.Equal(clashes, Create(0, s_anna).ClashesWith(other));
    }

    [Fact]
    public void Suggest_ForAHandBack_OmitsTheStandInsOwnMeetingsAndThoseInProgress()
    {
        var standIn = s_anna with { StandsInFor = "staff:karim" };
        Appointment[] meetings = [Create(0, standIn), Create(30, standIn), Create(60, s_anna)];
        HashSet<Guid> inProgress = [meetings[0].Meeting.Id];
        var plan = new HandOverPlan(s_anna.Key, "staff:karim", meetings, Busy: [], inProgress);

        Assert.Equal(meetings[1].Meeting.Id, Assert.Single(plan.Suggest()));
        Assert.Equal(2, (plan with { To = "staff:lea" }).Suggest().Count);
    }

    private static Appointment Create(int minute, MeetingHost host)
    {
        var start = s_start.AddMinutes(minute);
        var meeting = new ListedMeeting(
            1,
            Guid.NewGuid(),
            "visio",
            "Advice",
            s_start,
            start,
            Closed: null,
            Cancelled: false
        );
        return new(meeting, start.AddMinutes(30), [host], "Marie", GuestLinks: 1);
    }
}
