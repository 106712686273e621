namespace Actors.Tallying.Outbox;

/// <summary>Derives columns of the ticket emails from their tickets. Nothing is sent or recalled.</summary>
internal static class TicketMailRebuilds
{
    private const int PageSize = 1_000;

    /// <summary>The names by which the list of ticket emails is searched and sorted.</summary>
    public static Rebuild Names { get; } = new("ticket-email-names", RebuildNamesAsync);

    /// <summary>Takes an email whose times are unknown to have the present ones, so that a move outdates it.</summary>
    public static Rebuild SentTimes { get; } = new("sent-times", FillTimesAsync);

    private static async Task RebuildNamesAsync(RebuildTables tables)
    {
        await foreach (var page in ReadPagesAsync(tables, "NOT c.erased"))
        {
            var names =
                from row in page
                let ticket = row.ToCertificateOrNull()
                where ticket is not null
                select new { row.Id, NameKey = TicketMailStore.GetNameKey(ticket) };
            await tables.UpdateAsync("tally_outbox", "id bigint", "name_key text", names);
        }
    }

    private static async Task FillTimesAsync(RebuildTables tables)
    {
        var lacksTimes = $"m.state IN ({(int)OutboxState.Queued}, {(int)OutboxState.Sent}) AND m.times IS NULL";
        await foreach (var page in ReadPagesAsync(tables, lacksTimes))
        {
            foreach (var rows in page.GroupBy(row => row.Campaign))
            {
                var history = await tables.FindStateAsync<EntryRulesHistory>("entry-rules", $"campaign:{rows.Key}");

                // An event without rules has the organisation's time zone, which is not known here. That matters only
                // for a ticket with dates of its own, whose times stay unknown rather than look outdated.
                var rules = history?.GetCurrent() ?? EntryRules.CreateDefault(TimeZoneInfo.Utc.Id);
                var times =
                    from row in rows
                    where history is not null || row.ValidityStart is null || row.ValidityEnd is null
                    let fingerprint = row.GetTimes(rules).Fingerprint
                    select new
                    {
                        row.Id,
                        Times = fingerprint,
                        SentTimes = row.State == (int)OutboxState.Sent ? fingerprint : row.SentTimes,
                    };
                await tables.UpdateAsync("tally_outbox", "id bigint", "times text, sent_times text", times);
            }
        }
    }

    /// <remarks>
    /// A page is a range of IDs, and the CASE hides the conditions from the planner. It has no statistics during an
    /// upgrade, and would otherwise read a whole index for each page.
    /// </remarks>
    private static async IAsyncEnumerable<ImmutableArray<MailRow>> ReadPagesAsync(
        RebuildTables tables,
        string condition
    )
    {
        var starts = await tables.ListAsync<long>($"SELECT DISTINCT id - id % {PageSize} FROM tally_outbox", new { });
        foreach (var start in starts)
        {
            yield return await tables.ListAsync<MailRow>(
                $"""
                SELECT m.id, m.state, m.sent_times, {CertificateRow.AliasedColumns}, {SessionTimesSql.Columns}
                FROM {OutboxSql.WithCertificate}
                WHERE m.id >= @start AND m.id < @start + {PageSize}
                  AND CASE WHEN {OutboxSql.IsTicketMail} AND {condition} THEN TRUE END
                """,
                new { start }
            );
        }
    }

    private sealed record MailRow(
        long Id,
        int State,
        string? SentTimes,
        DateTimeOffset? SessionStart,
        DateTimeOffset? SessionEnd
    ) : CertificateRow
    {
        public TicketTimes GetTimes(EntryRules rules) =>
            new(
                new TicketValidity(rules, rules.FindType(TicketType), ValidityStart, ValidityEnd)
                {
                    Session = SessionTimesSql.ToWindow(SessionStart, SessionEnd),
                }
            );
    }
}
