namespace Actors.Permits;

/// <summary>Knows which emails of alerts and reports failed for a recipient, for as long as those exist.</summary>
public sealed class FailedPermitMails(Tables tables) : IMailFailureRecorder
{
    /// <summary>Returns a predicate that is true for each of these alerts whose email failed.</summary>
    public Task<Predicate<PermitAlert>> ReadAsync(
        IEnumerable<PermitAlert> alerts,
        CancellationToken cancellationToken
    ) => ReadAsync(alerts, alert => PermitMailIds.ForAlert(alert.Key, alert), cancellationToken);

    /// <summary>Returns a predicate that is true for each of these report revisions whose email failed.</summary>
    public Task<Predicate<StoredReport>> ReadAsync(
        IEnumerable<StoredReport> reports,
        CancellationToken cancellationToken
    ) => ReadAsync(reports, PermitMailIds.ForReport, cancellationToken);

    SqlStatement IMailFailureRecorder.Record(string mailId, SqlStatement condition)
    {
        var key = PermitMailIds.FindAlert(mailId)?.Key;
        if (key is null && PermitMailIds.FindReport(mailId) is null)
        {
            return SqlStatement.None;
        }

        return new(
            """
            INSERT INTO permit_failed_mail (mail_id, key) SELECT @mailId, @key
            WHERE EXISTS @condition AND (@key = '' OR EXISTS (SELECT 1 FROM permit_case WHERE key = @key))
            ON CONFLICT DO NOTHING
            """,
            new
            {
                mailId,
                key = key ?? "",
                condition,
            }
        );
    }

    private async Task<Predicate<T>> ReadAsync<T>(
        IEnumerable<T> items,
        Func<T, string> getMailId,
        CancellationToken cancellationToken
    )
    {
        var failed = await tables.ListAsync<string>(
            $"SELECT mail_id FROM permit_failed_mail WHERE mail_id IN {tables.JsonValuesSql("@ids")}",
            new { ids = ColumnTypes.ToJson(items.Select(getMailId)) },
            cancellationToken
        );
        return item => failed.Contains(getMailId(item), StringComparer.Ordinal);
    }
}
