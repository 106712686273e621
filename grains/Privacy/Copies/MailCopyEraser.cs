namespace Actors.Privacy;

/// <summary>Deletes the emails about a record, whether or not they were sent.</summary>
internal sealed class MailCopyEraser(MailStore mails, TimeProvider time) : ICopyEraser
{
    public Task EraseAsync(IReadOnlyList<RecordTraces> records, CancellationToken cancellationToken) =>
        mails.EraseAsync(
            records.SelectMany(record => record.MailIds).ToHashSet(StringComparer.Ordinal),
            records.SelectMany(record => record.MailIdPrefixes).ToHashSet(StringComparer.Ordinal),
            time.GetUtcNow(),
            cancellationToken
        );
}
