namespace Actors.Tallying.Ticketing;

/// <summary>Reads whether a ticket comes from a sign-up or a door, and records who cancelled it.</summary>
public sealed class TicketOriginStore(Tables tables)
{
    /// <summary>
    /// A SQL expression for the name of the reader that added a certificate's ticket. It is NULL for other tickets.
    /// The query must have a table <c>a</c> with <c>certificate</c> and <c>campaign</c> columns.
    /// </summary>
    internal static readonly string WalkInReaderNameSql = $"""
        (SELECT w.reader_name FROM tally_walk_in w
          WHERE w.certificate = {TicketSql.TicketIdOf("a.certificate")} AND w.campaign = a.campaign)
        """;

    /// <summary>The SQL condition that the booking of the certificate <c>c</c> comes or came from a sign-up.</summary>
    internal const string IsFromSignUpSql = """
        (c.is_from_sign_up
          OR EXISTS (SELECT 1 FROM tally_sign_up s WHERE s.campaign = c.campaign AND s.booking = c.booking))
        """;

    /// <summary>The condition that the holder of the certificate <c>c</c> was added at a door or at the desk.</summary>
    internal static readonly string IsWalkInSql = $"""
        (EXISTS (SELECT 1 FROM tally_walk_in w WHERE w.certificate = {TicketSql.HolderId("c")})
          OR EXISTS (SELECT 1 FROM tally_certificate added
            WHERE added.certificate = {TicketSql.HolderId("c")} AND added.is_desk_walk_in))
        """;

    /// <summary>Returns the walk-ins among some certificates, except those that an import has taken over.</summary>
    public ValueTask<ImmutableArray<Guid>> ListWalkInsAsync(
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT c.certificate FROM tally_certificate c
            WHERE c.certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND c.import_baseline IS NULL AND {IsWalkInSql}
            """,
            new { ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })) },
            cancellationToken
        );

    /// <summary>Records that the desk issued a ticket for the session that was running.</summary>
    public async Task MarkDeskWalkInAsync(Guid certificate, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_certificate SET is_desk_walk_in = TRUE WHERE certificate = @certificate",
            new { certificate },
            cancellationToken
        );

    /// <summary>Returns whether a sign-up created a ticket, even after a transfer or an erasure.</summary>
    public ValueTask<bool> IsFromSignUpAsync(Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"""
            SELECT 1 FROM tally_certificate c
            WHERE {TicketSql.BelongsTo("c", TicketSql.TicketIdOf("@certificate"))} AND {IsFromSignUpSql} LIMIT 1
            """,
            new { certificate },
            cancellationToken
        );

    internal ValueTask<bool> IsSignUpBookingAsync(string campaign, Guid booking, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT 1 FROM tally_sign_up WHERE campaign = @campaign AND booking = @booking",
            new { campaign, booking },
            cancellationToken
        );

    public async Task<bool> IsSelfCancelledAsync(Guid certificate, CancellationToken cancellationToken) =>
        await tables.FindAsync<int>(
            "SELECT count(*) FROM tally_certificate WHERE certificate = @certificate AND is_self_cancelled",
            new { certificate },
            cancellationToken
        ) > 0;

    /// <summary>Returns whether a blocked ticket that has not expired goes to the same address as this one.</summary>
    public ValueTask<bool> IsRecipientBlockedAsync(
        Guid certificate,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync<bool>(
            $"""
            SELECT 1 FROM tally_certificate c WHERE {TicketStore.RecipientKeySql} IS NOT NULL
              AND (c.campaign, {TicketStore.RecipientKeySql}) = (
                SELECT c.campaign, {TicketStore.RecipientKeySql}
                FROM tally_certificate c WHERE c.certificate = @certificate)
              AND c.blocked AND NOT c.revoked AND (c.validity_end IS NULL OR c.validity_end > @now) LIMIT 1
            """,
            new { certificate, now },
            cancellationToken
        );

    /// <summary>Sets <see cref="PrintableTicket.IsFromDesk"/>.</summary>
    public async Task MarkFromDeskAsync(Guid certificate, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_certificate SET is_from_desk = TRUE WHERE certificate = @certificate",
            new { certificate },
            cancellationToken
        );

    /// <summary>Records that a ticket's name is typed on its own page, where any name can be typed.</summary>
    public async Task MarkSelfNamedAsync(Guid certificate, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_certificate SET is_self_named = TRUE WHERE certificate = @certificate",
            new { certificate },
            cancellationToken
        );

    /// <summary>Records the origin of a sign-up's tickets, before the sign-up is erased.</summary>
    internal async Task MarkFromSignUpAsync(string campaign, Guid booking, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_certificate SET is_from_sign_up = TRUE WHERE campaign = @campaign AND booking = @booking",
            new { campaign, booking },
            cancellationToken
        );

    /// <summary>Records that it was the attendee, and not staff, who had a ticket revoked.</summary>
    internal async Task MarkSelfCancelledAsync(Guid certificate, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_certificate SET is_self_cancelled = TRUE WHERE certificate = @certificate",
            new { certificate },
            cancellationToken
        );
}
