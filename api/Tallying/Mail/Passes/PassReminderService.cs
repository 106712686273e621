namespace Actors.Api.Tallying.Mail;

/// <summary>Authorizes, validates and audits the reminders of a campaign's passes.</summary>
internal sealed class PassReminderService(
    PassReminders reminders,
    MailServerProvider mailServer,
    EntryRulesLookup rules,
    CampaignActions actions
)
{
    public async Task<ExpiryRemindersResponse> GetRemindersAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await ReadAsync(slug, cancellationToken);
    }

    /// <summary>Returns only the settings, because counting who is due reads every ticket.</summary>
    public async Task<ExpiryReminderSettings> GetSettingsAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await reminders.ReadSettingsAsync(slug, cancellationToken);
    }

    /// <summary>Returns the reminders of a ticket that the caller has already been shown, oldest first.</summary>
    public async Task<IReadOnlyList<ExpiryReminder>> ListRemindersAsync(
        Caller caller,
        CertificateInfo ticket,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, ticket.Campaign, Needs.Read);
        return await reminders.ListAsync(ticket, await rules.GetCurrentAsync(ticket.Campaign), cancellationToken);
    }

    public Task<ExpiryRemindersResponse> SavePassRemindersAsync(
        Caller caller,
        string slug,
        ExpiryReminderSettings settings,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.SavePassReminders,
            slug,
            Needs.Admin | Needs.Exists | Needs.Editable,
            async _ =>
            {
                ExpiryReminderValidation.Validate(settings, mailServer);
                await reminders.SaveSettingsAsync(slug, settings, cancellationToken);
                return await ReadAsync(slug, cancellationToken);
            }
        );

    private async Task<ExpiryRemindersResponse> ReadAsync(string slug, CancellationToken cancellationToken)
    {
        var settings = await reminders.ReadSettingsAsync(slug, cancellationToken);
        var due = await reminders.CountDueAsync(slug, cancellationToken);
        return new(settings.IsEnabled, settings.Instructions ?? "", due);
    }
}
