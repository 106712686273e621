namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the settings of reminders.</summary>
internal sealed class PermitReminderService(
    PermitReminderStore store,
    MailServerProvider mailServer,
    WorkCalendar calendar,
    StaffActions actions,
    TimeProvider time
)
{
    public async Task<ExpiryRemindersResponse> GetRemindersAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return await ReadAsync(cancellationToken);
    }

    public Task<ExpiryRemindersResponse> SavePermitRemindersAsync(
        Caller caller,
        ExpiryReminderSettings settings,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, PermitAudit.SavePermitReminders, PermitScopes.Admin, about: "", async () =>
        {
            ExpiryReminderValidation.Validate(settings, mailServer);
            await store.SaveSettingsAsync(settings, cancellationToken);
            return await ReadAsync(cancellationToken);
        });

    private async Task<ExpiryRemindersResponse> ReadAsync(CancellationToken cancellationToken)
    {
        var settings = await store.ReadSettingsAsync(cancellationToken);
        var due = await store.CountDueAsync(
            ExpiryReminderRules.GetNextRunDay(time.GetUtcNow(), calendar.Zone),
            cancellationToken
        );
        return new(settings.IsEnabled, settings.Instructions ?? "", due);
    }
}
