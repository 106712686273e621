using Actors.Http;
using Actors.Mail;
using Actors.Organisations;
using Actors.Webhooks;

namespace Actors.Silo.Hosting;

/// <summary>The settings that a dedicated silo process accepts.</summary>
public static class SiloSettings
{
    public static SettingsCatalog Create(IReadOnlyList<IGrainModule> modules)
    {
        var catalog = new SettingsCatalog()
            .Add<DataOptions>()
            .Add<BackupOptions>()
            .Add<ConnectionStringsOptions>()
            .Add<SecretsOptions>()
            .Add<ClusterOptions>()
            .Add<MailOptions>()
            .Add<OtlpOptions>()
            .Add<OutboundOptions>()
            .Add<PrometheusOptions>()
            .Add<PublicOptions>()
            .Add<OrganisationOptions>()
            .AddValidation<OrganisationOptions>(options =>
                options.ValidateModules([.. modules.Select(module => module.Product)])
            )
            .Add<WebhookOptions>()
            .AddFrameworkSettings("Logging", "Environment", "ContentRoot", "ApplicationName", "ShutdownTimeoutSeconds");
        foreach (var module in modules)
        {
            module.AddSettings(catalog);
        }

        return catalog;
    }
}
