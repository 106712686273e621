using Actors.Privacy;

namespace Actors.Permits;

/// <summary>Finds the places that mention a dossier by its key, and removes the key from those of permits.</summary>
internal sealed class DossierCopies(IGrainFactory grains, ReportStore reports)
{
    /// <summary>Returns the traces in emails and webhooks. Call it before <see cref="RemoveAsync"/>.</summary>
    public async Task<RecordTraces> FindTracesAsync(string key, CancellationToken cancellationToken)
    {
        // The workbook that is attached to a report's email links to the refused dossiers.
        var reportMails = await reports
            .ReadAllAsync(cancellationToken)
            .Where(report => report.Refused.Keys.Contains(key))
            .Select(report => PermitMailIds.GetReportPrefix(report))
            .ToListAsync(cancellationToken);
        var alertMails = AlertLifecycle.EmailedAlertCodes.Select(code => PermitMailIds.GetAlertPrefix(key, code));
        return new RecordTraces
        {
            MailIdPrefixes =
            [
                .. alertMails,
                .. reportMails,
                PermitReminderStore.Table.GetMailIdPrefix(key),
                PermitMailIds.GetHolderPrefix(key),
            ],
            Webhooks = [new WebhookTrace(AlertWebhookEvents.Opened.Name, "dossier", key)],
        };
    }

    /// <summary>Removes the key of a dossier that no longer exists from reports.</summary>
    public async Task RemoveAsync(string key, CancellationToken cancellationToken)
    {
        // Search all reports, because an earlier version of the dossier may have had another month or department.
        await foreach (var report in reports.ReadAllAsync(cancellationToken))
        {
            if (report.GetKnownKeys().Contains(key))
            {
                var grain = grains.GetReportGrain(new ReportKey(report.Group.Id, report.Month));
                await grain.RemoveMissingKeysAsync().WaitAsync(cancellationToken);
            }
        }
    }
}
