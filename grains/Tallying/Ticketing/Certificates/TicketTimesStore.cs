namespace Actors.Tallying.Ticketing;

/// <summary>Reads what the times of tickets depend on, without activating their grains.</summary>
public sealed class TicketTimesStore(Tables tables)
{
    private const int PageSize = 2_000;

    /// <summary>Returns a number that rises whenever a certificate, or its campaign's name, changes.</summary>
    public ValueTask<long> GetRevisionAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            """
            SELECT coalesce((SELECT version FROM tally_campaign_list WHERE slug = @campaign), 0)
              + coalesce((SELECT revision FROM tally_certificate WHERE certificate = @certificate), 0)
            """,
            new { campaign, certificate },
            cancellationToken
        );

    /// <summary>Returns the certificates that have a validity of their own and can still be changed.</summary>
    internal async Task<IReadOnlyCollection<DatedTicket>> ListAsync(
        string campaign,
        CancellationToken cancellationToken
    )
    {
        // A certificate that changes between two pages is read twice.
        var all = new Dictionary<Guid, DatedTicket>();
        var after = 0L;
        while (true)
        {
            var page = await tables.ListAsync<DatedTicket>(
                $"""
                SELECT certificate, change, version, validity_start, validity_end, past_terms, pass
                FROM tally_certificate
                WHERE campaign = @campaign AND change > @after AND NOT revoked AND NOT erased
                  AND (validity_start IS NOT NULL OR validity_end IS NOT NULL) AND session_id IS NULL
                ORDER BY change LIMIT {PageSize}
                """,
                new { campaign, after },
                cancellationToken
            );
            foreach (var ticket in page)
            {
                all[ticket.Certificate] = ticket;
                after = ticket.Change;
            }

            if (page.Length < PageSize)
            {
                return all.Values;
            }
        }
    }
}
