namespace Actors.Tallying.Ticketing;

/// <summary>Reads a campaign's certificates from the database, without activating their grains.</summary>
public sealed class TicketStore(Tables tables)
{
    /// <summary>The SQL form of <c>CanBeIssued</c>, for the alias <c>c</c> of <c>tally_certificate</c>.</summary>
    public const string CanBeIssuedSql = "(NOT c.revoked AND NOT c.blocked AND NOT c.erased)";

    /// <summary>The indexed form of a ticket's address. PostgreSQL limits the size of an index entry.</summary>
    internal const string RecipientKeySql = $"lower(substr({CertificateRow.RecipientSql}, 1, 254))";

    /// <summary>Selects the tickets that can be issued and have an address, from an index alone.</summary>
    internal const string WithRecipientSql = $"{IssuableSql} AND {RecipientKeySql} IS NOT NULL";

    /// <summary>Selects the other tickets that can be issued, from another index.</summary>
    internal const string WithoutRecipientSql = $"{IssuableSql} AND {RecipientKeySql} IS NULL";

    private const string IssuableSql = $"FROM tally_certificate c WHERE c.campaign = @campaign AND {CanBeIssuedSql}";

    private const string OneSql = "FROM tally_certificate c WHERE campaign = @campaign AND certificate = @certificate";

    private const int RowsPerRead = 2_000;

    public ValueTask<CertificateInfo?> FindAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync(
            $"SELECT {CertificateRow.Columns} {OneSql}",
            new { campaign, certificate },
            (CertificateRow row) => row.ToCertificate(),
            cancellationToken
        );

    public ValueTask<PrintableTicket?> FindPrintableAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync(
            $"SELECT {PrintableTicketRow.PrintableColumns} {OneSql}",
            new { campaign, certificate },
            (PrintableTicketRow row) => row.ToPrintable(),
            cancellationToken
        );

    /// <summary>Returns a campaign's certificates, including revoked ones.</summary>
    /// <param name="since">Leaves out the tickets of the sessions before this time, if not null.</param>
    public async Task<IReadOnlyList<CertificateInfo>> ListAsync(
        string campaign,
        DateTimeOffset? since,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await ReadAllAsync(campaign, changedSince: null, since, cancellationToken)).Select(ticket =>
                ticket.Certificate
            ),
        ];

    /// <summary>Returns a campaign's certificates, including revoked ones, without those of past sessions.</summary>
    /// <param name="since">
    /// Restricts the result to certificates created or changed since this time, if not null.
    /// </param>
    public Task<IReadOnlyList<PrintableTicket>> ListCurrentAsync(
        string campaign,
        DateTimeOffset? since,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) => ReadAllAsync(campaign, since, signedAfter: now, cancellationToken);

    /// <summary>Returns the tickets that may be sent to an address, as many as fit in one email.</summary>
    internal ValueTask<ImmutableArray<CertificateInfo>> ListByRecipientAsync(
        string campaign,
        string address,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {CertificateRow.AliasedColumns} FROM tally_certificate c
            WHERE c.campaign = @campaign AND {RecipientKeySql} = @typed AND {CanBeIssuedSql}
            LIMIT {Recipients.MaxTicketsPerEmail}
            """,
            new { campaign, typed = address.Trim().ToLowerInvariant() },
            (CertificateRow row) => row.ToCertificate(),
            cancellationToken
        );

    /// <summary>Returns a ticket's newest stored certificate, or null if the campaign has none.</summary>
    /// <remarks>Call it through <see cref="Tickets.FindCurrentAsync"/>, which waits for an unfinished one.</remarks>
    internal ValueTask<CertificateInfo?> FindCurrentAsync(
        string campaign,
        Guid anyCertificate,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync(
            $"""
            SELECT {CertificateRow.Columns} FROM tally_certificate
            WHERE certificate = {TicketSql.CurrentOf("@anyCertificate")} AND campaign = @campaign
            """,
            new { campaign, anyCertificate },
            (CertificateRow row) => row.ToCertificate(),
            cancellationToken
        );

    /// <summary>Returns all certificates of a ticket, oldest first.</summary>
    public ValueTask<ImmutableArray<CertificateInfo>> ListCertificatesAsync(
        Guid ticketId,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {CertificateRow.Columns} FROM tally_certificate c
            WHERE {TicketSql.BelongsTo("c", "@ticketId")} ORDER BY {TicketSql.Ordinal("c")}
            """,
            new { ticketId },
            (CertificateRow row) => row.ToCertificate(),
            cancellationToken
        );

    /// <summary>Returns whether a certificate has a successor, because it was lost or transferred.</summary>
    public ValueTask<bool> IsReplacedAsync(Guid certificate, CancellationToken cancellationToken) =>
        SatisfiesAsync(certificate, TicketSql.IsReplaced("c"), cancellationToken);

    /// <summary>Returns whether a certificate's ticket has since gone to another holder.</summary>
    public ValueTask<bool> IsTransferredAsync(Guid certificate, CancellationToken cancellationToken) =>
        SatisfiesAsync(certificate, TicketSql.IsTransferred("c"), cancellationToken);

    /// <summary>Returns whether a restore has lost the transfer that revoked a certificate.</summary>
    internal ValueTask<bool> IsTransferLostAsync(Guid certificate, CancellationToken cancellationToken) =>
        SatisfiesAsync(certificate, "c.is_transfer_lost", cancellationToken);

    /// <summary>Returns those of the certificates whose replacement or transfer was ever requested.</summary>
    internal ValueTask<ImmutableArray<Guid>> ListReplacementRequestedAsync(
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")}
            WHERE (SELECT c.is_replacement_requested FROM tally_certificate c WHERE c.certificate = item.wanted)
            """,
            new { ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })) },
            cancellationToken
        );

    /// <summary>Call it before reading the certificate, so that a bulk revocation sees either this or comes first.</summary>
    internal async Task MarkReplacementRequestedAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            UPDATE tally_certificate SET is_replacement_requested = TRUE
            WHERE certificate = @certificate AND campaign = @campaign AND NOT is_replacement_requested
            """,
            new { campaign, certificate },
            cancellationToken
        );

    /// <summary>Keeps a ticket's place between the revocation of a certificate and the creation of the next.</summary>
    /// <remarks>It also records the origin, because erasing a former holder removes the booking.</remarks>
    internal async Task MarkReplacementStartedAsync(Guid certificate, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE tally_certificate AS c
            SET is_replacement_started = TRUE, is_from_sign_up = {TicketOriginStore.IsFromSignUpSql}
            WHERE c.certificate = @certificate
            """,
            new { certificate },
            cancellationToken
        );

    /// <summary>Counts the printable certificates, optionally only those created or changed since a time.</summary>
    public ValueTask<int> CountAsync(string campaign, DateTimeOffset? since, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            since is null
                ? $"SELECT (SELECT count(*) {WithRecipientSql}) + (SELECT count(*) {WithoutRecipientSql})"
                : $"SELECT count(*) {IssuableSql} AND change > @after",
            new { campaign, after = ToPosition(since) },
            cancellationToken
        );

    private static long ToPosition(DateTimeOffset? time) =>
        LogPositionCounter.GetPositionAt(time ?? DateTimeOffset.UnixEpoch);

    /// <remarks>The addition keeps the query on the index that has its order.</remarks>
    private async Task<IReadOnlyList<PrintableTicket>> ReadAllAsync(
        string campaign,
        DateTimeOffset? changedSince,
        DateTimeOffset? signedAfter,
        CancellationToken cancellationToken
    )
    {
        // A certificate that changes between two pages is read twice, so deduplicate by ID.
        var all = new Dictionary<Guid, PrintableTicket>();
        var after = ToPosition(changedSince);
        while (true)
        {
            var page = await tables.ListAsync(
                $"""
                SELECT {PrintableTicketRow.PrintableColumns} FROM tally_certificate c
                WHERE campaign = @campaign AND change > @after AND signed_until + 0 > @signedAfter
                ORDER BY change LIMIT {RowsPerRead}
                """,
                new
                {
                    campaign,
                    after,
                    signedAfter = signedAfter ?? DateTimeOffset.MinValue,
                },
                (PrintableTicketRow row) => row.ToPrintable(),
                cancellationToken
            );
            foreach (var ticket in page)
            {
                all[ticket.Certificate.Id] = ticket;
                after = ticket.Change;
            }

            if (page.Length < RowsPerRead)
            {
                return [.. all.Values];
            }
        }
    }

    private ValueTask<bool> SatisfiesAsync(Guid certificate, string condition, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"SELECT 1 FROM tally_certificate c WHERE c.certificate = @certificate AND {condition}",
            new { certificate },
            cancellationToken
        );
}
