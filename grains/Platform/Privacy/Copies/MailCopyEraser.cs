namespace Actors.Privacy;

/// <summary>
/// Deletes the emails about a record, whether or not they were sent, and the rows that name its addresses.
/// </summary>
internal sealed class MailCopyEraser(MailErasureStore mails, IEnumerable<IMailHistory> histories, TimeProvider time)
    : ICopyEraser
{
    public async Task EraseAsync(IReadOnlyList<RecordTraces> records, CancellationToken cancellationToken)
    {
        await mails.EraseAsync(
            records.SelectMany(record => record.MailIds).ToHashSet(StringComparer.Ordinal),
            records.SelectMany(record => record.MailIdPrefixes).ToHashSet(StringComparer.Ordinal),
            time.GetUtcNow(),
            cancellationToken
        );
        var recipients = records
            .SelectMany(record => record.MailRecipients)
            .Select(MailAddresses.GetKey)
            .ToHashSet(StringComparer.Ordinal);
        if (recipients.Count == 0)
        {
            return;
        }

        await mails.EraseByRecipientAsync(recipients, time.GetUtcNow(), cancellationToken);
        foreach (var history in histories)
        {
            await history.EraseAsync(recipients, cancellationToken);
        }
    }
}
