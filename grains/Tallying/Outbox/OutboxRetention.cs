namespace Actors.Tallying.Outbox;

/// <summary>Deletes old reminders, and the emails to parties whose sign-up is gone.</summary>
internal sealed class OutboxRetention(Tables tables, TimeProvider time)
{
    /// <summary>Longer than the mail queue retries, and long enough for staff to review failed call-off emails.</summary>
    private static readonly TimeSpan s_period = TimeSpan.FromDays(7);

    public async Task ApplyAsync(CancellationToken cancellationToken)
    {
        var cutoff = time.GetUtcNow() - s_period;
        await Tables.DeleteInBatchesAsync(async limit =>
        {
            // Search outside the write, which makes scans wait on SQLite.
            var rows = await tables.ListAsync<long>(
                $"""
                SELECT m.id FROM tally_message l CROSS JOIN tally_outbox m
                WHERE m.message = l.id AND l.created_at < @cutoff AND NOT {CampaignLifecycleStore.IsKeptSql(
                    "l.campaign"
                )}
                  AND (l.expires_at IS NOT NULL OR (m.is_sign_up AND NOT {OutboxConditions.HasSignUp}))
                LIMIT @limit
                """,
                new
                {
                    cutoff,
                    now = time.GetUtcNow(),
                    limit,
                },
                cancellationToken
            );
            if (!rows.IsEmpty)
            {
                await DeleteAsync(rows, cutoff, cancellationToken);
            }

            return rows.Length;
        });
    }

    private async Task DeleteAsync(IEnumerable<long> ids, DateTimeOffset cutoff, CancellationToken cancellationToken)
    {
        var deleteEmptyMessages = new SqlStatement(
            $"""
            DELETE FROM tally_message AS l
            WHERE created_at < @cutoff AND NOT EXISTS (SELECT 1 FROM tally_outbox m WHERE m.message = l.id)
              AND NOT {CampaignLifecycleStore.IsKeptSql("l.campaign")}
            """,
            new { cutoff, now = time.GetUtcNow() }
        );
        await tables.WriteAsync(
            [
                tables.Lock(AdvisoryLock.TallyOutbox),
                .. OutboxStatements.Delete(OutboxStatements.SelectRows(tables, ids)),
                deleteEmptyMessages,
            ],
            cancellationToken
        );
    }
}
