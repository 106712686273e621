namespace Actors.Tallying.Mail;

/// <summary>What a notice says about a session or an event.</summary>
/// <remarks>The values are persisted: do not renumber.</remarks>
public enum ScheduleNoticeKind
{
    Moved = 0,
    CalledOff = 1,
    Reminder = 2,
}
