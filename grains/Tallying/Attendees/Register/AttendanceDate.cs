namespace Actors.Tallying.Attendees;

/// <summary>What attendance counts for: a session, or a day on which no session applies.</summary>
/// <param name="Day">For a session, the day on which it starts.</param>
public sealed record AttendanceDate(DateOnly Day, EventSession? Session = null)
{
    /// <summary>Sorts by time. A day follows its own sessions.</summary>
    public static IEnumerable<AttendanceDate> Sort(IEnumerable<AttendanceDate> dates) =>
        dates
            .OrderBy(date => date.Day)
            .ThenBy(date => date.Session?.Start ?? DateTimeOffset.MaxValue)
            .ThenBy(date => date.Session?.End)
            .ThenBy(date => date.Session?.Id);
}
