namespace Actors.Tallying.Attendees;

/// <summary>The check-ins of one day, zone and ticket type, or the ticks of one day and ticket type.</summary>
/// <param name="Zone">The zone's ID. Ticks count for the main zone.</param>
/// <param name="Type">The ID of the ticket type, or an empty string for none.</param>
/// <param name="Added">How many were ever counted.</param>
/// <param name="Removed">How many of those were taken back.</param>
public sealed record ArrivalTotal(DateOnly Day, string Zone, string Type, bool IsTicks, long Added, long Removed)
{
    public bool IsEmpty => Added == Removed;

    public long CheckIns => IsTicks ? 0 : Added - Removed;
}
