using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>Creates the webhook events that report newly opened alerts.</summary>
internal static class AlertWebhookEvents
{
    public static WebhookEventType<OpenedAlert> Opened { get; } = new("alert.opened", Translatable("Alert opened"));

    /// <summary>Compares two versions of a dossier and creates an event for each newly opened alert.</summary>
    public static WebhookEvent[] FromAlerts(StoredDossier? before, StoredDossier after, Language language)
    {
        if (SampleIds.IsSample(after.Record.Group.Id))
        {
            return [];
        }

        var opened = after.Alerts.Where(alert => alert.ClosedAt is null && !WasOpen(alert.Code));
        return [.. opened.Select(alert => FromAlert(alert, language))];

        bool WasOpen(AlertCode code) => before?.Alerts.Any(old => old.Code == code && old.ClosedAt is null) is true;
    }

    private static WebhookEvent FromAlert(PermitAlert alert, Language language)
    {
        var text = language.Translate(AlertTexts.Describe(alert.Code));
        var data = new OpenedAlert(alert.Key, (int)alert.Code, text, alert.Group);
        return Opened.Create($"{data.Dossier} {data.Code} {alert.OpenedAt.UtcTicks}", alert.OpenedAt, data);
    }
}
