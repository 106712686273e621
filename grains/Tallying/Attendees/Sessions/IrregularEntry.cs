namespace Actors.Tallying.Attendees;

/// <summary>An entry that was not made within the session that its ticket has now.</summary>
/// <remarks>
/// Either the ticket has moved since, or a door let it in at another time. There are few, so <see cref="AttendanceRules"/>
/// decides each of them, and queries get the result.
/// </remarks>
/// <param name="SessionId">See <see cref="Scan.SessionId"/>.</param>
/// <param name="TicketSessionId">The session that the ticket has now, or null.</param>
internal sealed record IrregularEntry(
    Guid EventId,
    Guid Certificate,
    DateTimeOffset Time,
    Guid? SessionId,
    Guid? TicketSessionId
)
{
    /// <param name="entrySessionId">See <see cref="Scan.SessionId"/>.</param>
    public static bool IsIrregular(Guid? entrySessionId, Guid? ticketSessionId) =>
        (entrySessionId ?? Guid.Empty) != (ticketSessionId ?? Guid.Empty);

    /// <summary>Returns those that can count for some sessions, as far as the index has caught up.</summary>
    public static ValueTask<ImmutableArray<IrregularEntry>> ListAsync(
        Tables tables,
        string campaign,
        TimeWindow span,
        CancellationToken cancellationToken
    )
    {
        var window = SessionSelection.GetSurroundings(span);
        return tables.ListAsync<IrregularEntry>(
            """
            SELECT e.event_id, e.certificate, e.time, e.session_id, a.session_id AS ticket_session_id
            FROM tally_entry e CROSS JOIN tally_attendee a
            WHERE e.campaign = @campaign AND e.is_irregular AND e.time >= @From AND e.time < @Until
              AND a.certificate = e.certificate
            """,
            new
            {
                campaign,
                window.From,
                window.Until,
            },
            cancellationToken
        );
    }

    /// <summary>Returns the ID of the session that the entry counts for, or null.</summary>
    public Guid? FindSession(AttendanceRules rules) => rules.GetDate(Time, TicketSessionId, SessionId).Session?.Id;
}
