namespace Actors.Tallying.Outbox;

/// <summary>An entry of the waiting list in a <see cref="RequestedMail"/>.</summary>
/// <param name="RowId">The ID of its row in the outbox.</param>
/// <param name="Name">The name in the form, or an empty string if a call-off has removed the entry.</param>
/// <param name="Language">The language of the form, or null.</param>
/// <param name="OfferEnd">When the offer of a place ends, or null if there is none.</param>
public sealed record WaitingParty(
    long RowId,
    string Address,
    string Name,
    string? TicketType,
    string? Language,
    DateTimeOffset? SessionStart,
    DateTimeOffset? SessionEnd,
    DateTimeOffset? OfferEnd
)
{
    /// <summary>Returns the times of the ticket that the party is waiting for.</summary>
    public TicketValidity GetValidity(EntryRules rules) =>
        new(rules, rules.FindType(TicketType), Start: null, End: null)
        {
            Session = SessionTimesSql.ToWindow(SessionStart, SessionEnd),
        };
}
