namespace Actors.Tallying.Attendees;

/// <summary>The console forms that resolve findings.</summary>
public enum RemedyForm
{
    None,
    Zone,
    TicketType,
    TypeDays,
    CheckOut,
    VoidEarlyScans,
    SessionScope,
}
