namespace Actors.Tallying.Outbox;

/// <summary>What a notice says about a session, an event or a ticket.</summary>
/// <remarks>The values are persisted: do not renumber.</remarks>
public enum ScheduleNoticeKind
{
    Moved = 0,
    CalledOff = 1,
    Reminder = 2,

    /// <summary>A holder has cancelled one ticket.</summary>
    Cancelled = 3,
}
