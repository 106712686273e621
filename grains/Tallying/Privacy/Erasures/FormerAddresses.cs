using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>The results of the emails that went to an address which their ticket no longer has.</summary>
/// <remarks>Such an address can be a former buyer's, or a stranger's after a typing mistake.</remarks>
internal sealed class FormerAddresses(
    Tables tables,
    TicketMailStore mails,
    MessageQueueStore messages,
    AttendanceIndex index
) : IMailHistory
{
    private const int RowsPerRead = 5_000;

    /// <remarks>An email that still has its row in the mail queue is read from there, with more details.</remarks>
    public IAsyncEnumerable<RecordedMail> ReadAllAsync(CancellationToken cancellationToken) =>
        ReadRowsAsync(cancellationToken)
            .Where(row => !row.IsInQueue)
            .Select(row => new RecordedMail(MailAddresses.GetKey(row.Address), row.Error));

    public async Task EraseAsync(IReadOnlySet<string> addresses, CancellationToken cancellationToken)
    {
        var rows = ReadRowsAsync(cancellationToken).Where(row => addresses.Contains(MailAddresses.GetKey(row.Address)));
        await foreach (var row in rows.WithCancellation(cancellationToken))
        {
            // The attendee list can still have the address. Update it first, while a retry can find the row.
            if (!await index.TryCatchUpAsync(row.Campaign, cancellationToken))
            {
                throw new DependencyUnavailableException("The attendee list is still being updated.");
            }

            if (row.IsMessage)
            {
                await messages.EraseAsync(row.Campaign, row.Certificate, cancellationToken, row.Address);
            }
            else
            {
                await mails.EraseAsync(row.Campaign, row.Certificate, cancellationToken);
            }
        }
    }

    private IAsyncEnumerable<FormerRow> ReadRowsAsync(CancellationToken cancellationToken) =>
        ReadRowsAsync(isMessage: false, cancellationToken).Concat(ReadRowsAsync(isMessage: true, cancellationToken));

    private IAsyncEnumerable<FormerRow> ReadRowsAsync(bool isMessage, CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<FormerRow>(last =>
                tables.ListAsync<FormerRow>(
                    $"""
                    SELECT c.campaign, m.certificate, m.address, m.error, @isMessage AS is_message,
                      EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail) AS is_in_queue
                    FROM {(isMessage ? "tally_message_mail" : "tally_code_mail")} m CROSS JOIN tally_certificate c
                    WHERE c.certificate = m.certificate AND (m.certificate, m.address) > (@certificate, @address)
                      AND NOT {OutboxSql.IsCurrentAddress}
                    ORDER BY m.certificate, m.address LIMIT {RowsPerRead}
                    """,
                    new
                    {
                        isMessage,
                        certificate = last?.Certificate ?? Guid.Empty,
                        address = last?.Address ?? "",
                    },
                    cancellationToken
                )
            )
            .SelectMany(page => page);

    private sealed record FormerRow(
        string Campaign,
        Guid Certificate,
        string Address,
        string? Error,
        bool IsMessage,
        bool IsInQueue
    );
}
