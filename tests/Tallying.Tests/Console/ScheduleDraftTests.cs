using Actors.Api.StaffConsole.Tallying.Events;
using static Actors.Tallying.Tests.Rules.Schedules;

namespace Actors.Tallying.Tests.StaffConsole;

public sealed class ScheduleDraftTests
{
    [Theory]
    [InlineData(16, 23, 23)]
    [InlineData(16, 10, 10)]
    [InlineData(18, 17, 19)]
    public void StartOn_AfterAnIncompleteDate_KeepsTheLengthAsTheApiDoes(int last, int newFirst, int newLast)
    {
        var saved = Days(16, last);

        var draft = ScheduleDraft.From(saved).StartOn(null).StartOn(new DateOnly(2027, 3, newFirst));

        Assert.Equal(new DateOnly(2027, 3, newLast), draft.EndDate);
        Assert.Equal(draft.EndDate, new MoveEventRequest($"2027-03-{newFirst}").ParseSchedule(saved).EndDate);
    }

    [Theory]
    [InlineData(16, "04:30", true)]
    [InlineData(16, "11:00", true)]
    [InlineData(18, "02:00", true)]
    [InlineData(18, "11:00", false)]
    [InlineData(16, "00:00", false)]
    [InlineData(16, "16:30", false)]
    public void EndsNextDay_ForAnAfternoonStart_DependsOnTheEnd(int last, string end, bool expected) =>
        Assert.Equal(expected, ScheduleDraft.From(Days(16, last, "14:00", end)).EndsNextDay);

    [Theory]
    [InlineData(18, "09:00", true)]
    [InlineData(18, "08:00", false)]
    [InlineData(16, "09:00", false)]
    public void IsContinuous_ForAnEveningStart_NeedsSeveralDaysAndALateEnd(int last, string end, bool expected) =>
        Assert.Equal(expected, ScheduleDraft.From(Days(16, last, "19:00", end)).IsContinuous);
}
