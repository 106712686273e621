using Actors.Privacy;

namespace Actors.Webhooks;

/// <summary>Tells a webhook's contact that the webhook was disabled.</summary>
internal sealed class WebhookDisabledMailer(
    WebhookStore hooks,
    MailQueue mails,
    RetentionPeriods periods,
    OrganisationProvider organisation,
    SkippedItemTracker skipped
) : IMailReviewer
{
    private const string MailIdPrefix = "webhook-";

    public static StaffMailKind MailKind { get; } = new(MailIdPrefix, StaffAccount.AdminRole);

    public async Task EnqueueAsync(Webhook hook, string result, CancellationToken cancellationToken)
    {
        var retentionDays = await WebhookRetentionRules.GetDaysAsync(periods, cancellationToken);
        await skipped.RunOrSkipAsync(nameof(WebhookGrain), $"the email about webhook {hook.Id}", async () =>
            await mails.EnqueueAsync(CreateDisabledMail(hook, result, retentionDays), cancellationToken)
        );
    }

    public bool CanReview(string mailId) => mailId.StartsWith(MailIdPrefix, StringComparison.Ordinal);

    /// <summary>Recalls the email of a webhook that staff have deleted or enabled again.</summary>
    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var mailId = waiting.Mail.Id;
        var hook = await hooks.FindAsync(mailId[MailIdPrefix.Length..mailId.LastIndexOf('-')], cancellationToken);

        // The email is queued just before the webhook is disabled, which keeps its version.
        var isDisabled = hook is not null && (!hook.Enabled || GetMailId(hook) == mailId);
        return isDisabled ? waiting.Mail : null;
    }

    private static string GetMailId(Webhook hook) => $"{MailIdPrefix}{hook.Id}-{hook.Version}";

    private OutgoingMail CreateDisabledMail(Webhook hook, string result, int retentionDays)
    {
        var host = new Uri(hook.Url).Host;
        var language = organisation.Current.GetStaffLanguage();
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
            GetMailId(hook),
            [MailAddresses.Parse(hook.Email)],
            language.L("Webhook disabled: {name}", hook.Name),
            $"{cause}\n\n{retention}\n{remedy}\n\n{hook.Site}/console/webhooks/{hook.Id}"
        );
    }
}
