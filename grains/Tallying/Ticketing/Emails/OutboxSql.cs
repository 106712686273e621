namespace Actors.Tallying.Ticketing;

/// <summary>SQL for a row <c>m</c> of the outbox, its certificate <c>c</c> and its row <c>q</c> in the queue.</summary>
/// <remarks>
/// The area Mail owns the outbox. This class is below it, because bookings and the attendee list read its rows too.
/// States are literals and not parameters, so that partial indexes apply.
/// </remarks>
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
    public const string KnownTimes = """
        coalesce(m.sent_times, m.former_times, (
          SELECT coalesce(sent.sent_times, sent.former_times)
          FROM tally_replacement lost CROSS JOIN tally_outbox sent
          WHERE lost.replacement = c.certificate AND lost.last_held IS NULL AND sent.certificate = lost.certificate
            AND coalesce(sent.sent_times, sent.former_times) IS NOT NULL
          ORDER BY coalesce(sent.ticket_change, 0) DESC LIMIT 1))
        """;

    /// <summary>Records that ticket emails have changed, for their cached counts. Append the campaigns.</summary>
    public const string IncrementRevision =
        "UPDATE tally_letter SET revision = revision + 1, revised_at = @now WHERE campaign";

    public static readonly string IsRequested = $"m.state = {(int)OutboxState.Requested}";

    public static readonly string IsQueued = $"m.state = {(int)OutboxState.Queued}";

    /// <summary>The condition for a ticket email that can be composed. That of a blocked ticket waits.</summary>
    public static readonly string IsDueTicketMail =
        $"{IsTicketMail} AND {IsRequested} AND {TicketStore.CanBeIssuedSql} AND {IsCurrentAddress}";

    /// <summary>The condition that the email is neither finished nor in its first attempt.</summary>
    public static readonly string IsWaiting =
        $"(q.state = {(int)MailState.Queued} AND (q.tries = 0 OR q.last_error IS NOT NULL))";

    /// <summary>The state of the email <c>m</c> of a certificate <c>c</c>. It needs an outer join.</summary>
    public static readonly string TicketMailState =
        $"CASE WHEN {IsCurrentAddress} THEN m.state "
        + $"WHEN {CertificateRow.RecipientSql} IS NOT NULL THEN {(int)OutboxState.Cancelled} "
        + $"ELSE {NoAddress} END";

    /// <summary>Cancels rows that are not in the mail queue. A ticket that was sent earlier counts as sent.</summary>
    public static readonly string CancelUnqueued = $"""
        UPDATE tally_outbox AS m
        SET state = CASE WHEN m.sent_times IS NULL THEN {(int)OutboxState.Cancelled} ELSE {(int)OutboxState.Sent} END,
          times = m.sent_times, error = NULL
        WHERE NOT EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail)
        """;

    /// <summary>Returns the statement that copies the state of some emails from the queue to their rows.</summary>
    public static string CopyState(string mailIds) =>
        $"""
            UPDATE tally_outbox AS m SET state = q.state, error = q.last_error,
              sent_times = CASE WHEN q.state = {(int)MailState.Sent} THEN m.times ELSE m.sent_times END
            FROM mail q WHERE q.id = m.mail AND {IsQueued} AND m.mail IN {mailIds};
            """;

    /// <summary>Returns the statements that delete emails, and request the rows of unfinished ones again.</summary>
    public static string Recall(string mailIds) =>
        $"""
            {CopyState(mailIds)}
            DELETE FROM mail WHERE id IN {mailIds};
            {RequestUnqueued(mailIds)}
            """;

    /// <summary>Returns the statement that requests the rows of some emails again, if these left the queue.</summary>
    public static string RequestUnqueued(string mailIds) =>
        $"""
            UPDATE tally_outbox AS m SET state = {(int)OutboxState.Requested}, error = NULL
            WHERE {IsQueued} AND m.mail IN {mailIds} AND NOT EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail);
            """;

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
