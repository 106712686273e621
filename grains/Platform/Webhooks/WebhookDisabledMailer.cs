using Actors.Privacy;

namespace Actors.Webhooks;

/// <summary>Tells a webhook's contact that the webhook was disabled.</summary>
internal sealed class WebhookDisabledMailer(
    MailQueue mails,
    RetentionPeriods periods,
    OrganisationProvider organisation,
    SkippedItemTracker skipped
)
{
    public async Task EnqueueAsync(Webhook hook, string result, CancellationToken cancellationToken)
    {
        var retentionDays = await WebhookRetentionRules.GetDaysAsync(periods, cancellationToken);
        await skipped.RunOrSkipAsync(nameof(WebhookGrain), $"the email about webhook {hook.Id}", async () =>
            await mails.EnqueueAsync(CreateDisabledMail(hook, result, retentionDays), cancellationToken)
        );
    }

    private OutgoingMail CreateDisabledMail(Webhook hook, string result, int retentionDays)
    {
        var host = new Uri(hook.Url).Host;
        var language = organisation.Current.DefaultLanguage;
        var cause = language.L(
            "The webhook “{name}” has been disabled because {host} has not "
                + "accepted any events for a day (last result: {result}).",
            hook.Name,
            host,
            result
        );
        var retention = language.N(
            "Events are kept for {count} day.",
            "Events are kept for {count} days.",
            retentionDays
        );
        var remedy = language.L("Fix the receiver, then enable the webhook again to deliver the pending events.");
        return new(
            $"webhook-{hook.Id}-{hook.Version}",
            [MailAddresses.Parse(hook.Email)],
            language.L("Webhook disabled: {name}", hook.Name),
            $"{cause}\n\n{retention}\n{remedy}\n\n{hook.Site}/console/webhooks/{hook.Id}"
        );
    }
}
