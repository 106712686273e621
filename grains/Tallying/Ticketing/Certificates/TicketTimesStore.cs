namespace Actors.Tallying.Ticketing;

/// <summary>Reads what the times of tickets depend on, without activating their grains.</summary>
public sealed class TicketTimesStore(Tables tables)
{
    private const int PageSize = 2_000;

    /// <summary>More changes than a restore can have lost of one ticket and its event.</summary>
    private const int RevisionsPerEpoch = 10_000;

    private static readonly string s_fromHoldersCertificatesSql = $"""
        FROM tally_certificate c CROSS JOIN tally_certificate own
        WHERE c.certificate = @certificate AND {TicketSql.BelongsTo("own", TicketSql.TicketId("c"))}
          AND {TicketSql.HolderId("own")} = {TicketSql.HolderId("c")}
        """;

    /// <summary>
    /// Returns a number that rises whenever a holder's ticket or its campaign's name changes. It also rises with a
    /// replacement and a restore, although both start from a lower revision.
    /// </summary>
    public ValueTask<long> GetRevisionAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            $"""
            SELECT coalesce((SELECT version FROM tally_campaign_list WHERE slug = @campaign), 0)
              + coalesce((SELECT CAST(sum(own.revision) AS bigint) {s_fromHoldersCertificatesSql}), 0)
              + {EpochStore.CurrentNumberSql} * {RevisionsPerEpoch}
            """,
            new { campaign, certificate },
            cancellationToken
        );

    /// <summary>Returns each <see cref="PrintableTicket.DocumentId"/> that a certificate's holder has had.</summary>
    public ValueTask<ImmutableArray<Guid>> ListDocumentIdsAsync(
        Guid certificate,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT own.certificate {s_fromHoldersCertificatesSql}
              AND {DocumentIdSql.WasUsed("own")}
            ORDER BY {TicketSql.Ordinal("own")} DESC
            """,
            new { certificate },
            cancellationToken
        );

    /// <summary>Returns whether the ticket that was saved last is expected at all sessions, and not at one.</summary>
    public ValueTask<bool> IsLatestForAllSessionsAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"""
            SELECT session_id IS NULL AND scope <> {(int)SessionScope.Any} FROM tally_certificate
            WHERE campaign = @campaign ORDER BY change DESC LIMIT 1
            """,
            new { campaign },
            cancellationToken
        );

    /// <summary>Returns the certificates that have a validity of their own, which a move can change.</summary>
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
                  AND NOT {PermitTickets.IsPermitSql}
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
