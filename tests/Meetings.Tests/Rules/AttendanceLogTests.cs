namespace Actors.Meetings.Tests.Rules;

public sealed class AttendanceLogTests
{
    private static readonly DateTimeOffset s_start = new(2026, 11, 23, 10, 0, 0, TimeSpan.Zero);
    private static readonly Guid s_person = Guid.Parse("11111111-2222-3333-4444-555555555555");

    [Fact]
    public void Update_PersonLeavesAndReturns_ExcludesTheAbsence()
    {
        var entry = Observe((0, true), (1, true), (2, false), (4, true), (5, false), (6, false));

        Assert.Equal(TimeSpan.FromMinutes(3), entry.Duration);
        Assert.Equal((s_start, s_start.AddMinutes(5), false), (entry.FirstSeen, entry.LastSeen, entry.IsPresent));
    }

    [Fact]
    public void Update_AfterAnOutage_EndsTheVisitAtTheLastObservation()
    {
        var entry = Observe((0, true), (2, true), (600, false));

        Assert.Equal((TimeSpan.FromMinutes(2), s_start.AddMinutes(2)), (entry.Duration, entry.LastSeen));
    }

    private static AttendanceEntry Observe(params (int Minute, bool IsPresent)[] observations)
    {
        ImmutableArray<AttendanceEntry> entries = [];
        foreach (var (minute, isPresent) in observations)
        {
            var at = s_start.AddMinutes(minute);
            var arrival = new AttendanceEntry(s_person, null, "Marie", false, at, at, TimeSpan.Zero, IsPresent: true);
            entries = AttendanceLog.Update(entries, isPresent ? [arrival] : [], at, TimeSpan.FromMinutes(3));
        }

        return Assert.Single(entries);
    }
}
