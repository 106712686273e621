namespace Actors.Tallying.Events;

/// <summary>The console forms that resolve findings.</summary>
public enum RemedyForm
{
    None,
    Zone,
    TicketType,
    TypeDays,
    CheckOut,
    VoidEarlyScans,
}
