namespace Actors.Privacy;

/// <summary>Replaces a record's personal values in the audit log. The events themselves remain.</summary>
internal sealed class AuditCopyEraser(AuditStore audit) : ICopyEraser
{
    private const int PageSize = 1_000;

    /// <summary>The route and the console action whose audit events have an email address as their target.</summary>
    private static readonly string[] s_mailActions = ["/tests/mail", "TestMail"];

    public async Task EraseAsync(IReadOnlyList<RecordTraces> records, CancellationToken cancellationToken)
    {
        var recipients = records
            .SelectMany(record => record.MailRecipients)
            .Select(address => new AuditTrace(address, s_mailActions));
        var redactor = new AuditRedactor(records.SelectMany(record => record.Audit).Concat(recipients));
        if (redactor.IsEmpty)
        {
            return;
        }

        var page = await audit.ReadAsync(after: 0, PageSize, cancellationToken);
        while (!page.IsEmpty)
        {
            var changed = page.Select(entry => (entry.Position, Event: redactor.Redact(entry.Event)))
                .Except(page)
                .ToList();
            if (changed.Count > 0)
            {
                await audit.RedactAsync(changed, cancellationToken);
            }

            page = await audit.ReadAsync(page[^1].Position, PageSize, cancellationToken);
        }
    }
}
