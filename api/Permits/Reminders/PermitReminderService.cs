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
    public async Task<PermitRemindersResponse> GetRemindersAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return await ReadAsync(cancellationToken);
    }

    public Task<PermitRemindersResponse> SavePermitRemindersAsync(
        Caller caller,
        PermitReminderSettings settings,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, PermitAudit.SavePermitReminders, PermitScopes.Admin, about: "", async () =>
        {
            Validate(settings);
            await store.SaveSettingsAsync(settings, cancellationToken);
            return await ReadAsync(cancellationToken);
        });

    private void Validate(PermitReminderSettings settings)
    {
        const int MaxLength = PermitReminderSettings.MaxInstructionsLength;
        if (settings.Instructions is [_, ..] text && (text.Length > MaxLength || !TextRules.IsMultilineText(text)))
        {
            throw ProblemException.ForField(
                "instructions",
                Translatable("Use plain text of at most {max} characters.", MaxLength)
            );
        }

        if (settings.IsEnabled && mailServer.Current.Host is null)
        {
            throw ProblemException.ForField(
                "isEnabled",
                Translatable("No mail server is set up. One can be added under Settings › Email.")
            );
        }
    }

    private async Task<PermitRemindersResponse> ReadAsync(CancellationToken cancellationToken)
    {
        var settings = await store.ReadSettingsAsync(cancellationToken);
        var due = await store.CountDueAsync(
            PermitReminders.GetNextRunDay(time.GetUtcNow(), calendar),
            cancellationToken
        );
        return new(settings.IsEnabled, settings.Instructions ?? "", due);
    }
}

/// <summary>The settings of reminders.</summary>
/// <param name="Due">How many emails the next daily run sends if reminders are on.</param>
internal sealed record PermitRemindersResponse(bool IsEnabled, string Instructions, long Due);
