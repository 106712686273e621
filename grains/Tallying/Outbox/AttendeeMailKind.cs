namespace Actors.Tallying.Outbox;

/// <summary>The kinds of email in the outbox. Each has a composer in the API.</summary>
public enum AttendeeMailKind
{
    /// <summary>Delivers tickets.</summary>
    Ticket = 0,

    /// <summary>Has only what staff wrote.</summary>
    Message = 1,

    /// <summary>See <see cref="ScheduleNotice"/>.</summary>
    Notice = 2,
}
