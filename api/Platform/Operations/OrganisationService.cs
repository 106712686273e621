using Actors.Api.Branding;
using Actors.Api.StaffConsole;

namespace Actors.Api.Operations;

/// <summary>Reads and changes the organisation's profile, logo and modules.</summary>
internal sealed class OrganisationService(
    OrganisationStore store,
    OrganisationProvider organisation,
    IEnumerable<ProductModule> modules,
    IEnumerable<ConsoleModule> consoleModules,
    AccessExpiryService accessExpiry,
    StaffActions actions
)
{
    /// <summary>Returns the fields in effect, including a change that another process has just saved.</summary>
    public async Task<OrganisationDetails> GetProfileAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        await organisation.RefreshAsync(cancellationToken);
        return organisation.Configured.WithFallback(organisation.Stored.Details);
    }

    public Task<OrganisationDetails> SaveOrganisationAsync(Caller caller, OrganisationDetails entered) =>
        actions.RunAsync(caller, PlatformAudit.SaveOrganisation, Scopes.Admin, "", async () =>
        {
            var details = entered.Normalize();
            var errors = details
                .FindErrors()
                .ToDictionary(item => JsonNamingPolicy.CamelCase.ConvertName(item.Field), item => new[] { item.Error });
            if (errors.Count > 0)
            {
                throw new ProblemException(errors);
            }

            var current = await GetProfileAsync(caller, CancellationToken.None);
            var keepsSites = entered.EmbeddingSites is null;
            var changesSites = !keepsSites && details.EmbeddingSites != current.EmbeddingSites;
            if (changesSites || !HasSameAddresses(details, current))
            {
                await accessExpiry.EnsurePermanentAsync(caller, CancellationToken.None);
            }

            // A client that does not know these fields must not shift every time, or break the embedded forms.
            var stored = organisation.Stored.Details;
            var merged = details with
            {
                TimeZone = details.TimeZone ?? stored.TimeZone,
                EmbeddingSites = keepsSites ? stored.EmbeddingSites : details.EmbeddingSites,
                OfferedLanguages = entered.OfferedLanguages is null
                    ? stored.OfferedLanguages
                    : details.OfferedLanguages,
            };
            await store.SaveDetailsAsync(merged, CancellationToken.None);
            return await GetProfileAsync(caller, CancellationToken.None);
        });

    /// <param name="file">A PNG, JPEG or WebP file.</param>
    public Task SaveLogoAsync(Caller caller, byte[] file) =>
        actions.RunAsync(caller, PlatformAudit.ChangeLogo, Scopes.Admin, "", () =>
            ReplaceLogoAsync(LogoImage.Normalize(file))
        );

    public Task RemoveLogoAsync(Caller caller) =>
        actions.RunAsync(caller, PlatformAudit.RemoveLogo, Scopes.Admin, "", () => ReplaceLogoAsync(png: null));

    public async Task<ModuleInfo[]> ListModulesAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        await organisation.RefreshAsync(cancellationToken);
        return [.. modules.Select(Describe)];
    }

    public Task<ModuleInfo> SwitchModuleAsync(Caller caller, string name, bool isEnabled) =>
        actions.RunAsync(caller, PlatformAudit.SwitchModule, Scopes.Admin, DescribeSwitch(name, isEnabled), async () =>
        {
            var found = modules.FirstOrDefault(module => module == ProductModule.FromName(name))
                ?? throw new ProblemException(Problem.NotFound, Translatable("There is no module with this name."));
            if (isEnabled && organisation.ConfiguredDisabledModules.Contains(found))
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("This module is switched off in the configuration (Organisation:DisabledModules).")
                );
            }

            await store.SaveModuleAsync(found, isEnabled, CancellationToken.None);
            await organisation.RefreshAsync(CancellationToken.None);
            return Describe(found);
        });

    /// <summary>Compares the links, and the address for replies, which quote tickets.</summary>
    private static bool HasSameAddresses(OrganisationDetails first, OrganisationDetails second) =>
        first.ContactEmail == second.ContactEmail
        && first.ContactUrl == second.ContactUrl
        && first.LegalNoticeUrl == second.LegalNoticeUrl
        && first.PrivacyUrl == second.PrivacyUrl
        && first.AccessibilityUrl == second.AccessibilityUrl;

    private ModuleInfo Describe(ProductModule productModule) =>
        new(
            productModule.Name,
            organisation.Current.IsEnabled(productModule),
            organisation.ConfiguredDisabledModules.Contains(productModule)
        );

    private async Task<bool> ReplaceLogoAsync(byte[]? png)
    {
        await store.SaveLogoAsync(png, CancellationToken.None);
        await organisation.RefreshAsync(CancellationToken.None);
        return true;
    }

    private AuditDetails DescribeSwitch(string name, bool isEnabled)
    {
        var text = ColumnText.Truncate($"{name} {(isEnabled ? "on" : "off")}");
        if (consoleModules.FirstOrDefault(module => module.Product.Name == name) is not { } known)
        {
            return text;
        }

        var state = isEnabled ? TranslatableIn("module", "On") : TranslatableIn("module", "Off");
        return AuditDetails.Words(text, known.Title)
            + AuditDetails.Words("", Verbatim(" · "))
            + AuditDetails.Words("", state);
    }
}
