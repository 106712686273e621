namespace Actors.Tallying.Attendees;

/// <summary>A row of a printed roll.</summary>
/// <param name="Details">The value of each chosen key, or an empty string where the ticket has none.</param>
public sealed record PrintedRollLine(AttendeeLine Attendee, PersonName Name, IReadOnlyList<string> Details)
{
    public bool IsPresent => Attendee.Status == AttendeeStatuses.Inside;
}
