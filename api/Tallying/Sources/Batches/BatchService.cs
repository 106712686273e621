namespace Actors.Api.Tallying.Sources;

/// <summary>Saves the batches of certificates that API clients send.</summary>
internal sealed class BatchService(
    CertificateSecrets secrets,
    CertificateLinks links,
    Tickets tickets,
    BulkWriteSize writeSize,
    CampaignActions actions
)
{
    /// <summary>Saves a batch of certificates.</summary>
    /// <param name="idempotencyKey">The Idempotency-Key header, or an empty string.</param>
    public Task<BatchReport> ImportAsync(
        Caller caller,
        string slug,
        IAsyncEnumerable<BatchRow> rows,
        string idempotencyKey,
        Language language,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.ImportPeople,
            slug,
            Needs.Write | Needs.Stored | Needs.Editable,
            async access =>
            {
                if (idempotencyKey.Length > 0)
                {
                    var secret = await secrets.FindAsync(slug)
                        ?? throw new ProblemException(TallyProblems.CampaignUnknown);
                    rows = rows.Select(row => BatchRowIds.Derive(row, idempotencyKey, secret));
                }

                var import = new BatchImport(tickets, secrets, links, caller, slug, language);
                var report = await RunBatchAsync(import, rows, cancellationToken);
                var hint = import.HasSavedGuessableBarcodes ? BarcodeHints.GetHint(access.Campaign, language) : null;
                return report with { BarcodeHint = hint };
            },
            static report => AuditWords.SavedAndRefused(report.Saved, report.RefusedCount)
        );

    /// <exception cref="ProblemException">An outage interrupted the batch. The problem says what was saved.</exception>
    private async Task<BatchReport> RunBatchAsync(
        BatchImport import,
        IAsyncEnumerable<BatchRow> rows,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await import.RunAsync(writeSize, rows, cancellationToken);
        }
        catch (BulkWriteInterruptedException exception)
        {
            var saved = exception.Saved;
            var detail = Translatable(
                "An outage interrupted the batch. Rows saved: at least {saved}. Sending it again creates no duplicates "
                    + "if every row has a UUID, or if both requests have the same Idempotency-Key header.",
                saved
            );
            throw new ProblemException(Problem.Unavailable, detail, ("saved", saved)) { Cause = exception };
        }
    }
}
