using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Meetings;

/// <summary>Today's meetings, earliest first.</summary>
internal sealed record MeetingsToday(IReadOnlyList<ListedMeeting> Meetings) : IHomeSummary
{
    public bool HasActivity => Meetings.Count > 0;

    /// <summary>Lists the meetings around a time. Those that began over an hour ago give way to later ones.</summary>
    public IEnumerable<ListedMeeting> ListAround(DateTimeOffset now) =>
        Meetings
            .OrderBy(meeting => meeting.Participants == 0 && meeting.Start < now.AddHours(-1))
            .Take(Today.MaxRows)
            .OrderBy(meeting => meeting.Start);
}
