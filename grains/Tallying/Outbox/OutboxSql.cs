namespace Actors.Tallying.Outbox;

/// <summary>Expressions for the queries that read a row <c>m</c> of the outbox and its certificate <c>c</c>.</summary>
/// <remarks>States are literals and not parameters, so that partial indexes apply.</remarks>
internal static class OutboxSql
{
    /// <summary>The <see cref="TicketMailState"/> of a certificate without a recipient. It is never stored.</summary>
    public const int NoAddress = -2;

    public const string WithCertificate = "tally_outbox m JOIN tally_certificate c ON c.certificate = m.certificate";

    public const string IsTicketMail = "m.message IS NULL";

    /// <summary>The condition for the certificate's ticket email. There is at most one.</summary>
    public const string IsOwnTicketMail = $"m.certificate = c.certificate AND {IsTicketMail}";

    /// <summary>Written as in the partial index, which SQLite would otherwise not use.</summary>
    public const string IsAwaited = "m.is_awaited = TRUE";

    /// <summary>The condition that the ticket's recipient is what it was when the row was written.</summary>
    public const string IsCurrentAddress = $"(m.address = coalesce({CertificateRow.RecipientSql}, ''))";

    /// <summary>The times that an attendee last got, even at a former address or on a ticket since replaced.</summary>
    public static readonly string KnownTimes = $"""
        coalesce(m.sent_times, m.former_times, (
          SELECT coalesce(sent.sent_times, sent.former_times)
          FROM tally_certificate lost CROSS JOIN tally_outbox sent
          WHERE {TicketSql.PrecedesForHolder("lost", "c")} AND sent.certificate = lost.certificate
            AND coalesce(sent.sent_times, sent.former_times) IS NOT NULL
          ORDER BY coalesce(sent.ticket_change, 0) DESC LIMIT 1))
        """;

    /// <summary>The times in the holder's last email with this ticket, which can be a move's notice.</summary>
    public static readonly string LastSentTimes = $"""
        (SELECT coalesce(sent.sent_times, sent.former_times) FROM tally_certificate own CROSS JOIN tally_outbox sent
          WHERE {TicketSql.BelongsTo("own", TicketSql.TicketId("c"))}
            AND {TicketSql.HolderId("own")} = {TicketSql.HolderId("c")} AND sent.certificate = own.certificate
            AND coalesce(sent.sent_times, sent.former_times) IS NOT NULL
          ORDER BY coalesce(sent.ticket_change, 0) DESC LIMIT 1)
        """;

    public static readonly string IsRequested = $"m.state = {(int)OutboxState.Requested}";

    public static readonly string IsQueued = $"m.state = {(int)OutboxState.Queued}";

    /// <summary>The condition for a ticket email that can be composed. That of a blocked ticket waits.</summary>
    public static readonly string IsDueTicketMail =
        $"{IsTicketMail} AND {IsRequested} AND {TicketStore.CanBeIssuedSql} AND {IsCurrentAddress}";

    /// <summary>The state of the email <c>m</c> of a certificate <c>c</c>. It needs an outer join.</summary>
    public static readonly string TicketMailState =
        $"CASE WHEN {IsCurrentAddress} THEN m.state "
        + $"WHEN {CertificateRow.RecipientSql} IS NOT NULL THEN {(int)OutboxState.Cancelled} "
        + $"ELSE {NoAddress} END";

    /// <summary>
    /// Selects the language of an address's newest confirmed sign-up. It thus follows a replacement, but not a transfer
    /// to another address.
    /// </summary>
    public static string SelectConfirmedLanguage(string campaignSql, string recipientSql) =>
        $"""
            SELECT asked.confirmed_language FROM tally_outbox asked
            WHERE asked.campaign = {campaignSql} AND asked.recipient = {recipientSql} AND asked.confirmed_language <> ''
            ORDER BY asked.id DESC LIMIT 1
            """;
}
