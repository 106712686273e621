namespace Actors.Tallying.Ticketing;

/// <summary>Counts the tickets of each ticket type and each session.</summary>
public sealed class TicketCountStore(Tables tables)
{
    /// <summary>Counts the tickets that are not revoked, by ticket type.</summary>
    public async Task<Dictionary<string, int>> CountByTypeAsync(string campaign, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<TypeRow>(
            """
            SELECT ticket_type, count(*) AS count FROM tally_certificate
            WHERE campaign = @campaign AND ticket_type IS NOT NULL AND NOT revoked GROUP BY ticket_type
            """,
            new { campaign },
            cancellationToken
        );
        return rows.ToDictionary(row => row.TicketType, row => row.Count, StringComparer.Ordinal);
    }

    /// <summary>Counts the tickets that are not revoked, for each session that has any.</summary>
    public async Task<IReadOnlyDictionary<Guid, int>> CountBySessionAsync(
        IEnumerable<EventSession> sessions,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<SessionRow>(
            $"""
            SELECT session_id, count(*) AS count FROM tally_certificate
            WHERE session_id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND session_id IS NOT NULL AND NOT revoked
            GROUP BY session_id
            """,
            new { ids = ColumnTypes.ToJson(sessions.Select(session => new { wanted = session.Id })) },
            cancellationToken
        );
        return rows.ToDictionary(row => row.SessionId, row => row.Count);
    }

    private sealed record TypeRow(string TicketType, int Count);

    private sealed record SessionRow(Guid SessionId, int Count);
}
