namespace Actors.Tallying.Ticketing;

/// <summary>The one rule for what forms and the import propose for a ticket without a session.</summary>
/// <param name="IsAtMostDaily">Whether the event has at most one session a day.</param>
public readonly record struct ScopeProposal(bool IsAtMostDaily)
{
    /// <summary>The number of coming sessions that show an event's rhythm, so that a long series costs no more.</summary>
    public const int SampleSize = 60;

    /// <param name="next">The sessions that have neither ended nor been called off, in order of time.</param>
    public static ScopeProposal Create(IEnumerable<EventSession> next, EventDetails details) =>
        new(
            next.Take(SampleSize)
                .CountBy(session => EventDays.GetDate(session.Start, details))
                .All(day => day.Value == 1)
        );

    /// <summary>Returns the proposal for tickets of these types, or <see cref="SessionScope.NotChosen"/> for none.</summary>
    /// <remarks>With several sessions a day, a ticket that is no pass is most likely for one of them.</remarks>
    public SessionScope For(IEnumerable<TicketType?> types) =>
        types.Select(type => type is { IsPass: true }).Distinct().ToList() switch
        {
            [true] => SessionScope.Any,
            [false] when IsAtMostDaily => SessionScope.Every,
            _ => SessionScope.NotChosen,
        };
}
