namespace Actors.Privacy;

/// <summary>Replaces a record's personal values in the audit events that concern it. The events remain.</summary>
internal sealed class AuditCopyEraser(AuditStore audit) : ICopyEraser
{
    private const int PageSize = 1_000;

    public async Task EraseAsync(IReadOnlyList<RecordTraces> records, CancellationToken cancellationToken)
    {
        var recipients = records
            .SelectMany(record => record.MailRecipients)
            .Select(address => new AuditTrace(AuditSubject.Email(address)));

        // Replace longer values first, so that a name does not break up an address that contains it.
        var traces = records
            .SelectMany(record => record.Audit)
            .Concat(recipients)
            .Where(trace => !string.IsNullOrWhiteSpace(trace.Subject.Id))
            .Distinct()
            .OrderByDescending(trace => trace.Subject.Id.Length);
        foreach (var trace in traces)
        {
            var page = await audit.ListAboutAsync(trace.Subject, after: 0, PageSize, cancellationToken);
            while (!page.IsEmpty)
            {
                var redacted = page.Select(entry => (entry.Position, AuditRedactor.Redact(entry.Event, trace)));
                await audit.RedactAsync([.. redacted], cancellationToken);
                page = await audit.ListAboutAsync(trace.Subject, page[^1].Position, PageSize, cancellationToken);
            }
        }
    }
}
