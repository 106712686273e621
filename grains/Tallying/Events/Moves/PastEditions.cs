namespace Actors.Tallying.Events;

/// <summary>Tells an event that took place and gets new dates from one that was postponed.</summary>
/// <param name="attended">The former dates of the event on which attendees checked in.</param>
/// <param name="latest">The rules with the new dates.</param>
internal sealed class PastEditions(IReadOnlyList<DayRange> attended, EntryRules latest, DateTimeOffset now)
{
    /// <summary>Whether the event took place on dates that it has left altogether.</summary>
    public bool Exist => attended.Any(IsLeft);

    /// <summary>Returns whether a ticket has had its turn, so that moving it would give its holder another.</summary>
    /// <remarks>A short event that is called off halfway still owes its unexpired tickets.</remarks>
    public bool Include(OwnValidity validity) =>
        attended.Any(dates =>
            (validity.End <= now || (dates.Length > EventDays.MaxDays && IsLeft(dates)))
            && dates.Overlaps(DayRange.Of(validity.ToWindow(), latest))
        );

    private bool IsLeft(DayRange dates) => DayRange.Of(latest.Event)?.Overlaps(dates) is false;
}
