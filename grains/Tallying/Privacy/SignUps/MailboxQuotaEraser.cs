using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Deletes the hashes of an erased person's addresses, which a guess could confirm.</summary>
internal sealed class MailboxQuotaEraser(MailboxQuotaStore quota) : ICopyEraser
{
    public async Task EraseAsync(IReadOnlyList<RecordTraces> records, CancellationToken cancellationToken)
    {
        var addresses = records.SelectMany(record => record.MailRecipients).Where(MailAddresses.IsValid);
        foreach (var address in addresses.Distinct(StringComparer.OrdinalIgnoreCase))
        {
            await quota.EraseAsync(address, cancellationToken);
        }
    }
}
