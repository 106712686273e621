namespace Actors.Tallying.Attendees;

/// <summary>A row of a printed roll.</summary>
/// <param name="Details">The value of each chosen key, or an empty string where the ticket has none.</param>
public sealed record PrintedRollLine(AttendeeLine Attendee, PersonName Name, IReadOnlyList<string> Details)
{
    /// <summary>One of <see cref="RollStates"/>.</summary>
    public string State => Attendee.RollState!;

    /// <summary>Set only in a head count, and only for an attendee who has been scanned.</summary>
    public LastSeen? LastSeen { get; init; }
}
