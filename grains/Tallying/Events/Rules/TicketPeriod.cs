namespace Actors.Tallying.Events;

/// <summary>Consecutive days on which an attendee is expected.</summary>
/// <param name="LastDay">The last day. An evening that ends after midnight counts for its own day.</param>
/// <param name="Start">When the period starts, or null if it lasts all day.</param>
/// <param name="End">Its exclusive end, or null if it lasts all day or the end is not known.</param>
/// <param name="HasDailyHours">Whether the times of day of the start and the end apply to each day.</param>
public sealed record TicketPeriod(
    DateOnly FirstDay,
    DateOnly LastDay,
    DateTimeOffset? Start = null,
    DateTimeOffset? End = null,
    bool HasDailyHours = false
);
