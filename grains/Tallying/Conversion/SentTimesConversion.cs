namespace Actors.Tallying;

/// <summary>
/// Records the times of the tickets that version 1.0.0 emailed, as they are at the first start after the upgrade. A
/// schema script cannot do this, because they follow from the entry rules.
/// </summary>
public sealed class SentTimesConversion(
    Tables tables,
    IGrainFactory grains,
    TimeProvider time,
    ILogger<SentTimesConversion> logger
) : PeriodicService(TimeSpan.FromSeconds(1), time, logger)
{
    private const int RowsPerWrite = 1_000;
    private const string IsUnconvertedSql = "m.state IN (1, 2) AND m.times IS NULL";

    private readonly DateTimeOffset _startedAt = time.GetUtcNow();
    private bool _isDone;

    /// <summary>Converts one campaign. Changes after <paramref name="upgradedAt"/> make its tickets outdated.</summary>
    internal static async Task ConvertAsync(
        Tables database,
        string campaign,
        EntryRulesHistory rules,
        DateTimeOffset upgradedAt,
        CancellationToken cancellationToken
    )
    {
        var tickets = await database.ListAsync<TicketRow>(
            $"""
            SELECT c.certificate, c.ticket_type, c.validity_start, c.validity_end, c.past_terms
            FROM {CodeMailStore.MailWithCertificateSql} WHERE m.campaign = @campaign AND {IsUnconvertedSql}
            """,
            new { campaign },
            cancellationToken
        );
        var rows = tickets.Select(ticket => new { ticket.Certificate, Times = ticket.GetTimesAt(upgradedAt, rules) });
        foreach (var batch in rows.Chunk(RowsPerWrite))
        {
            await database.WriteAsync(
                $"""
                {database.AdvisoryLockSql(
                    CodeMailStore.AdvisoryLockId
                )} {CodeMailStore.IncrementRevisionSql} = @campaign;
                UPDATE tally_code_mail AS m
                SET times = item.times, sent_times = CASE WHEN m.state = 2 THEN item.times END
                FROM {database.JsonRowsSql("@rows", "certificate uuid, times text")}
                WHERE m.certificate = item.certificate AND m.times IS NULL
                """,
                new
                {
                    campaign,
                    now = upgradedAt,
                    rows = ColumnTypes.ToJson(batch),
                },
                cancellationToken
            );
        }
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        Sleep();
        if (_isDone)
        {
            return;
        }

        var campaigns = await tables.ListAsync<string>(
            $"SELECT DISTINCT m.campaign FROM tally_code_mail m WHERE {IsUnconvertedSql}",
            parameters: null,
            cancellationToken
        );
        foreach (var campaign in campaigns)
        {
            var rules = await grains.GetEntryRulesGrain(campaign).GetAsync();
            await ConvertAsync(tables, campaign, rules, _startedAt, cancellationToken);
        }

        _isDone = true;
    }

    private sealed record TicketRow(
        Guid Certificate,
        string? TicketType,
        DateTimeOffset? ValidityStart,
        DateTimeOffset? ValidityEnd,
        string? PastTerms
    )
    {
        public string GetTimesAt(DateTimeOffset moment, EntryRulesHistory rules)
        {
            var past = ColumnTypes.FromJsonOrNull<PastTicketTerms[]>(PastTerms);
            var terms = past?.FirstOrDefault(former => moment < former.Until)?.Terms
                ?? new TicketTerms(TicketType, ValidityStart, ValidityEnd, Revoked: false, Blocked: false);
            return TicketTimes.For(rules.GetAt(moment), terms.Type, terms.ValidityStart, terms.ValidityEnd).Fingerprint;
        }
    }
}
