namespace Actors.Tallying.Ticketing;

/// <summary>Reads a campaign's certificates from the database, without activating their grains.</summary>
public sealed class HolderStore(Tables tables)
{
    /// <summary>
    /// The SQL column list of a <see cref="HolderRow"/>. The query must alias <c>tally_certificate</c> as <c>c</c>.
    /// </summary>
    public const string Columns =
        "c.certificate, c.data, c.metadata, c.validity_start, c.validity_end, c.revoked, c.code, c.qr_text, c.change, "
        + "c.ticket_type, c.blocked, c.barcodes, c.erased, c.deleted, c.session_id, "
        + "c.ticket_id, c.holder_id, c.ordinal, "
        + $"c.booking, c.booking_reference, c.buyer_name, c.buyer_email, {SessionTimesSql.Columns}, "
        + "(EXISTS (SELECT 1 FROM tally_walk_in walk_in WHERE walk_in.certificate = c.certificate) "
        + "OR EXISTS (SELECT 1 FROM tally_replacement lost CROSS JOIN tally_walk_in walk_in "
        + "WHERE lost.replacement = c.certificate AND lost.last_held IS NULL "
        + "AND walk_in.certificate = lost.certificate)) AS is_walk_in, "
        + "(c.is_from_desk OR EXISTS (SELECT 1 FROM tally_replacement lost CROSS JOIN tally_certificate issued "
        + "WHERE lost.replacement = c.certificate AND lost.last_held IS NULL "
        + "AND issued.certificate = lost.certificate AND issued.is_from_desk)) AS is_from_desk";

    /// <summary>The SQL form of <see cref="Holder.CanBeIssued"/>, for the same alias.</summary>
    public const string CanBeIssuedSql = "(NOT c.revoked AND NOT c.blocked AND NOT c.erased)";

    /// <summary>The indexed form of a ticket's address. PostgreSQL limits the size of an index entry.</summary>
    internal const string RecipientKeySql = $"lower(substr({CertificateRow.RecipientSql}, 1, 254))";

    private const int RowsPerRead = 2_000;

    public ValueTask<Holder?> FindAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {Columns} FROM tally_certificate c WHERE campaign = @campaign AND certificate = @certificate",
            new { campaign, certificate },
            (HolderRow row) => row.ToHolder(),
            cancellationToken
        );

    /// <summary>Returns the code of the language that a holder signed up in or that staff entered, or null.</summary>
    public async Task<string?> FindLanguageAsync(string campaign, Guid certificate, CancellationToken cancellationToken)
    {
        if (await FindAsync(campaign, certificate, cancellationToken) is not { } holder)
        {
            return null;
        }

        var confirmed = await tables.FindAsync<string>(
            OutboxSql.SelectConfirmedLanguage("@campaign", "nullif(@recipient, '')"),
            new { campaign, recipient = Recipients.GetKey(holder.Recipient) },
            cancellationToken
        );
        return confirmed ?? HolderLanguage.Find(holder);
    }

    /// <summary>Returns a campaign's certificates, including revoked ones.</summary>
    /// <param name="since">
    /// Restricts the result to certificates created or changed since this time, if not null.
    /// </param>
    public async Task<IReadOnlyList<Holder>> ListAsync(
        string campaign,
        DateTimeOffset? since,
        CancellationToken cancellationToken
    )
    {
        // A certificate that changes between two pages is read twice, so deduplicate by ID.
        var all = new Dictionary<Guid, Holder>();
        var after = ToPosition(since);
        while (true)
        {
            var page = await tables.ListAsync(
                $"""
                SELECT {Columns} FROM tally_certificate c
                WHERE campaign = @campaign AND change > @after ORDER BY change LIMIT {RowsPerRead}
                """,
                new { campaign, after },
                (HolderRow row) => row.ToHolder(),
                cancellationToken
            );
            foreach (var holder in page)
            {
                all[holder.Id] = holder;
                after = holder.Change;
            }

            if (page.Length < RowsPerRead)
            {
                return [.. all.Values];
            }
        }
    }

    /// <summary>Returns the tickets that may be sent to an address, as many as fit in one email.</summary>
    internal ValueTask<ImmutableArray<Holder>> ListByRecipientAsync(
        string campaign,
        string address,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {Columns} FROM tally_certificate c
            WHERE c.campaign = @campaign AND {RecipientKeySql} = @typed AND {CanBeIssuedSql}
            LIMIT {Recipients.MaxTicketsPerEmail}
            """,
            new { campaign, typed = address.Trim().ToLowerInvariant() },
            (HolderRow row) => row.ToHolder(),
            cancellationToken
        );

    /// <summary>Returns the earlier certificates of a ticket, given its current one, in order of change.</summary>
    internal ValueTask<ImmutableArray<Holder>> ListReplacedAsync(Guid current, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"""
            SELECT {Columns} FROM tally_replacement r CROSS JOIN tally_certificate c
            WHERE r.replacement = @current AND c.certificate = r.certificate ORDER BY c.change
            """,
            new { current },
            (HolderRow row) => row.ToHolder(),
            cancellationToken
        );

    /// <summary>Returns whether a certificate belonged to an attendee whose ticket has since been transferred.</summary>
    public ValueTask<bool> IsTransferredAsync(Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT 1 FROM tally_replacement WHERE certificate = @certificate AND last_held IS NOT NULL",
            new { certificate },
            cancellationToken
        );

    /// <summary>Counts the printable certificates, optionally only those created or changed since a time.</summary>
    public ValueTask<int> CountAsync(string campaign, DateTimeOffset? since, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            $"SELECT count(*) FROM tally_certificate c WHERE campaign = @campaign AND change > @after AND {CanBeIssuedSql}",
            new { campaign, after = ToPosition(since) },
            cancellationToken
        );

    private static long ToPosition(DateTimeOffset? time) =>
        LogPositionCounter.GetPositionAt(time ?? DateTimeOffset.UnixEpoch);
}
