namespace Actors.Api.StaffConsole.Home;

/// <summary>Works out which set-up steps an installation has completed. Only administrators see them.</summary>
internal sealed class SetupChecklist(
    OrganisationProvider organisations,
    MailServerProvider mailServer,
    StaffAccountStore accounts,
    AccountOptions accountOptions,
    IEnumerable<IHomeContributor> contributors,
    SettingStore settings,
    StaffActions actions
)
{
    private const string HiddenSetting = "setup-checklist-hidden";
    private const string ModulesSeenSetting = "setup-modules-seen";

    /// <summary>Returns the steps, or none if the checklist is complete or an administrator has hidden it.</summary>
    public async Task<IReadOnlyList<SetupStep>> ListAsync(
        Caller caller,
        bool hasBackup,
        CancellationToken cancellationToken
    )
    {
        if (!caller.HasScope(Scopes.Admin) || await settings.ReadAsync(HiddenSetting, cancellationToken) is not null)
        {
            return [];
        }

        var organisation = organisations.Current;
        var moduleSteps = await ListModuleStepsAsync(organisation, cancellationToken);
        var hasSeenModules = await settings.ReadAsync(ModulesSeenSetting, cancellationToken) is not null;
        List<SetupStep> steps = [.. ListSettingsSteps(organisation, hasSeenModules)];
        if (accountOptions.Enabled)
        {
            var team = await accounts.ListAsync(new(Limit: 1), cancellationToken);
            steps.Add(
                new SetupStep(
                    Translatable("Invite your team"),
                    Translatable("Give each colleague access to everything, or to a single event."),
                    TranslatableIn("set-up step", "Invite"),
                    "/console/team",
                    IsDone: team.Total > (StaffAccount.IsAccountId(caller.Id) ? 1 : 0)
                )
            );
        }

        steps.AddRange(moduleSteps);
        steps.Add(
            new SetupStep(
                Translatable("Set up backups"),
                Translatable("Keep a copy on another disk or machine before you enter real data."),
                Translatable("View backups"),
                "/console/backups",
                hasBackup
            )
        );
        return SetupStep.AreComplete(steps) ? [] : steps;
    }

    /// <summary>Hides the checklist for all administrators.</summary>
    public Task HideSetupChecklistAsync(Caller caller, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.HideSetupChecklist, Scopes.Admin, "", async () =>
        {
            await settings.GetOrCreateAsync(HiddenSetting, () => [1], cancellationToken);
            return true;
        });

    /// <summary>Records that an administrator has opened the list of modules.</summary>
    public async Task MarkModulesSeenAsync(CancellationToken cancellationToken) =>
        await settings.GetOrCreateAsync(ModulesSeenSetting, () => [1], cancellationToken);

    private async Task<List<SetupStep>> ListModuleStepsAsync(
        OrganisationProfile organisation,
        CancellationToken cancellationToken
    )
    {
        var steps = new List<SetupStep>();
        foreach (var contributor in contributors.Where(contributor => organisation.IsEnabled(contributor.Product)))
        {
            if (await contributor.FindSetupStepAsync(cancellationToken) is { } step)
            {
                steps.Add(step);
            }
        }

        return steps;
    }

    private SetupStep[] ListSettingsSteps(OrganisationProfile organisation, bool hasSeenModules) =>
        [
            new(
                Translatable("Add your name, logo and colour"),
                Translatable("They appear on tickets, badges, emails and public pages."),
                TranslatableIn("set-up step", "Customise"),
                "/console/settings",
                organisation.IsNamed
            ),
            new(
                Translatable("Choose your modules"),
                Translatable("Events, printing, meetings, notifications and permits. Switch off what you do not use."),
                TranslatableIn("set-up step", "Choose"),
                "/console/settings/modules",
                // Keeping all modules is also a choice.
                IsDone: !organisation.DisabledModules.IsEmpty || hasSeenModules
            ),
            new(
                Translatable("Set the public address"),
                Translatable("Links in emails and QR codes start with it."),
                TranslatableIn("set-up step", "Add"),
                "/console/settings/address",
                IsDone: organisation.PublicUrl is not null
            ),
            new(
                Translatable("Connect your mail server"),
                Translatable("It sends tickets and invitations. You can test it before you save."),
                TranslatableIn("set-up step", "Connect"),
                "/console/settings/email",
                IsDone: mailServer.Current.Host is not null
            ),
            new(
                Translatable("Add contact details and legal pages"),
                Translatable("Link to your legal notice, privacy policy and accessibility statement."),
                TranslatableIn("set-up step", "Add"),
                "/console/settings",
                IsDone: organisation is { ContactLink: not null, PrivacyUrl: not null }
            ),
        ];
}
