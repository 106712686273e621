namespace Actors.Tallying.Mail;

/// <summary>SQL for a row <c>m</c> of an outbox, its certificate <c>c</c> and its row <c>q</c> in the queue.</summary>
/// <remarks>Only <c>replace()</c> tests exactly for a substring in both SQLite and PostgreSQL.</remarks>
internal static class OutboxSql
{
    /// <summary>The condition that <see cref="Holder.Recipient"/> is not empty.</summary>
    public const string HasAddress = $"({HasOwnAddress} OR c.buyer_email IS NOT NULL)";

    /// <summary>The condition that <see cref="Holder.Recipient"/> is what it was when the row was written.</summary>
    public const string IsCurrentAddress =
        "(replace(c.metadata, m.entry, '') <> c.metadata "
        + $"OR (m.address = coalesce(c.buyer_email, '') AND NOT {HasOwnAddress}))";

    /// <summary>The condition that the email is neither finished nor in its first attempt.</summary>
    public const string IsWaiting = "(q.state = 1 AND (q.tries = 0 OR q.last_error IS NOT NULL))";

    /// <summary>The condition that the queue has news for a queued row. It needs an outer join.</summary>
    public const string IsBehindQueue =
        "m.state = 1 AND (q.id IS NULL OR q.state <> 1 OR q.last_error <> coalesce(m.error, ''))";

    public const string HasOwnAddress =
        $"(replace(c.metadata, '{EntryStart}', '') <> c.metadata "
        + $"AND replace(c.metadata, '{EntryStart}\"', '') = c.metadata)";

    private const string EntryStart = "{\"key\":\"" + HolderKeys.Email + "\",\"value\":\"";

    /// <summary>Returns the column <c>entry</c>: the address as it is written in a certificate's metadata.</summary>
    public static string ToEntry(string address) => ColumnTypes.ToJson(new TextPair(HolderKeys.Email, address));

    /// <summary>
    /// Returns a query for how many more rows of one mailing may enter the queue. Each mailing has its own share of
    /// <c>@maxUnattempted</c> and of the queue, so that none waits for another. The result can be negative.
    /// </summary>
    /// <param name="condition">Selects the rows of the mailing.</param>
    /// <remarks><c>@mailings</c> is the number of mailings. Shares are rounded up.</remarks>
    public static string SelectRoom(string outbox, string condition) =>
        $"""
            SELECT min(room) AS room FROM (
              SELECT ({OutboxStore.MaxQueued} + @mailings - 1) / @mailings - count(*) AS room FROM {outbox} m
              WHERE m.state = 1 AND {condition}
              UNION ALL SELECT (@maxUnattempted + @mailings - 1) / @mailings - count(*)
              FROM {outbox} m CROSS JOIN mail q
              WHERE q.id = m.mail AND m.state = 1 AND q.tries = 0 AND {condition}) AS limits
            """;
}
