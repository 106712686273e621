namespace Actors.Tallying.Ticketing;

/// <summary>Reads which ticket types are in use, and so cannot be removed.</summary>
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

    private sealed record TypeRow(string TicketType, int Count);
}
