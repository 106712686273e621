namespace Actors.Tallying.Attendees;

/// <summary>Reads the last days and balances of passes from what doors decide by.</summary>
/// <remarks>
/// The entries are those of the state in the certificate's newest log row. The attendee index cannot count them,
/// because retention deletes the entries that a ticket made before it became a card.
/// </remarks>
internal sealed class PassStandingReader(Tables tables, EntryRules rules)
{
    private const int RowsPerRead = 2_000;

    /// <summary>Returns the standings of those tickets that are passes, and are not revoked.</summary>
    public async Task<Dictionary<Guid, PassStanding>> ReadAsync(
        IEnumerable<(Guid Certificate, string? Type)> tickets,
        CancellationToken cancellationToken
    )
    {
        var standings = new Dictionary<Guid, PassStanding>();
        var passes = tickets.Where(ticket => PassExpiry.IsPass(rules.FindType(ticket.Type)));
        var cardTypes = rules.Types.Select(type => type.Id).Where(id => PassRules.HasBalance(rules, id));
        foreach (var batch in passes.Chunk(RowsPerRead))
        {
            var rows = await tables.ListAsync<PassRow>(
                $"""
                SELECT c.certificate, c.ticket_type, c.validity_end, c.extra_entries,
                  CASE WHEN c.ticket_type IN {tables.JsonValuesSql("@cardTypes")} THEN (
                    SELECT e.state FROM tally_event e WHERE e.certificate = c.certificate AND e.number IS NOT NULL
                    ORDER BY e.number DESC LIMIT 1) END AS state
                FROM tally_certificate c
                WHERE c.certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
                  AND NOT c.revoked AND c.session_id IS NULL
                """,
                new
                {
                    ids = ColumnTypes.ToJson(batch.Select(ticket => new { wanted = ticket.Certificate })),
                    cardTypes = ColumnTypes.ToJson(cardTypes),
                },
                cancellationToken
            );
            foreach (var row in rows)
            {
                if (rules.FindType(row.TicketType) is { } type)
                {
                    standings[row.Certificate] = ToStanding(row, type);
                }
            }
        }

        return standings;
    }

    private PassStanding ToStanding(PassRow row, TicketType type)
    {
        var terms = new TicketTerms(
            type.Id,
            ValidityStart: null,
            row.ValidityEnd,
            Revoked: false,
            Blocked: false,
            row.ExtraEntries
        );
        var state = ColumnTypes.FromJsonOrNull<AdmissionState>(row.State) ?? AdmissionState.Empty;
        return new(
            PassExpiry.FindEnd(type, row.ValidityEnd) is { } end ? PassPeriods.GetLastDay(end, rules) : null,
            PassRules.GetEntriesLeft(rules, terms, state)
        );
    }

    private sealed record PassRow(
        Guid Certificate,
        string? TicketType,
        DateTimeOffset? ValidityEnd,
        int ExtraEntries,
        string? State
    );
}
