namespace Actors.Api.Tallying.Attendees;

/// <summary>All that decides which of the coming places a ticket takes. Equal tickets are counted together.</summary>
internal sealed record PlaceUse(Guid? SessionId, SessionScope Scope, string? Type, OwnValidity Validity, bool IsBlocked)
{
    /// <summary>Returns null for a ticket that takes no place.</summary>
    public static PlaceUse? Of(CertificateInfo? ticket) =>
        ticket is { Revoked: false }
            ? new(
                ticket.SessionId,
                ticket.Scope,
                ticket.Type,
                new(ticket.ValidityStart, ticket.ValidityEnd),
                ticket.Blocked
            )
            : null;

    public static PlaceUse ForNewTicket(TicketEdit edit) =>
        new(
            edit.MergeSession(current: null),
            edit.Scope ?? SessionScope.NotChosen,
            edit.Type,
            edit.Validity ?? new(Start: null, End: null),
            IsBlocked: false
        );

    /// <summary>A blocked ticket keeps its place, unless it is for every session.</summary>
    /// <param name="session">Null in an event without sessions.</param>
    public bool TakesPlaceAt(EventSession? session, EntryRules rules, DateTimeOffset now)
    {
        if (session is null || SessionId is not null)
        {
            return SessionId == session?.Id;
        }

        return Expectation
            .Create(sessionId: null, Scope, Type, Validity, issuedAt: now, isValid: !IsBlocked, withdrawnAt: null)
            .HoldsPlaceAt(session, rules);
    }
}
