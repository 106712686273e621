using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>The results of emails to the waiting list, or to an address which their ticket no longer has.</summary>
/// <remarks>Such an address can be a former buyer's, or a stranger's after a typing mistake.</remarks>
internal sealed class FormerAddresses(Tables tables, OutboxStore outbox, AttendanceIndex index) : IMailHistory
{
    private const int RowsPerRead = 5_000;

    /// <remarks>An email that still has its row in the mail queue is read from there, with more details.</remarks>
    public IAsyncEnumerable<RecordedMail> ReadAsync(TextFilter filter, CancellationToken cancellationToken) =>
        ReadRowsAsync(filter, cancellationToken)
            .Where(row => !row.IsInQueue)
            .Select(row => new RecordedMail(MailAddresses.GetKey(row.Address), row.Error));

    public async Task EraseAsync(IReadOnlySet<string> addresses, CancellationToken cancellationToken)
    {
        var rows = ReadRowsAsync(MailAddresses.CreateFilter(addresses), cancellationToken)
            .Where(row => addresses.Contains(MailAddresses.GetKey(row.Address)));
        await foreach (var row in rows.WithCancellation(cancellationToken))
        {
            // The attendee list can still have the address. Update it first, while a retry can find the row.
            if (!await index.TryCatchUpAsync(row.Campaign, cancellationToken))
            {
                throw new DependencyUnavailableException("The attendee list is still being updated.");
            }

            await outbox.EraseAsync(row.Campaign, row.Certificate, cancellationToken, address: row.Address);
        }
    }

    private IAsyncEnumerable<FormerRow> ReadRowsAsync(TextFilter filter, CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<FormerRow>(last =>
                tables.ListAsync<FormerRow>(
                    $"""
                    SELECT m.id, m.campaign, m.certificate, m.address, m.error,
                      EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail) AS is_in_queue
                    FROM tally_outbox m LEFT JOIN tally_certificate c ON c.certificate = m.certificate
                    WHERE m.id > @after AND {MailAddresses.KeyPassesSql(tables, "@filter", "m.address")}
                      AND NOT {OutboxSql.IsCurrentAddress}
                    ORDER BY m.id LIMIT {RowsPerRead}
                    """,
                    new { after = last?.Id ?? 0, filter = filter.Parameter },
                    cancellationToken
                )
            )
            .SelectMany(page => page);

    private sealed record FormerRow(
        long Id,
        string Campaign,
        Guid Certificate,
        string Address,
        string? Error,
        bool IsInQueue
    );
}
