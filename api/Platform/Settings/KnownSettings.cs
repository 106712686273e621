using Actors.Silo.Hosting;
using Microsoft.Extensions.Configuration.Json;

namespace Actors.Api.Settings;

/// <summary>
/// Lists every settings section that an API process accepts. This includes the sections that a silo accepts.
/// </summary>
public static class KnownSettings
{
    public static SettingsCatalog Create(IReadOnlyList<IApiModule> modules)
    {
        var catalog = SiloSettings
            .Create([.. modules.Select(module => module.Grains)])
            .Add<AccountOptions>()
            .Add<AdminOptions>()
            .Add<AuditOptions>()
            .Add<OidcOptions>()
            .AddValidation<OidcOptions>(oidc => oidc.ValidateRoles(AccessCatalog.Create(modules)))
            .Add<ConsoleSessionOptions>()
            .Add<ProxyOptions>()
            .Add<CorsOptions>()
            .Add<HttpsOptions>()
            .Add<LimitsOptions>()
            .AddFrameworkSettings(
                "HostBuilder",
                "Kestrel",
                "AllowedHosts",
                "Urls",
                "Http_Ports",
                "Https_Ports",
                "WebRoot",
                "PreferHostingUrls",
                "DetailedErrors",
                "CaptureStartupErrors",
                "HostingStartupAssemblies",
                "PreventHostingStartup",
                "HostingStartupExcludeAssemblies",
                "SuppressStatusMessages",
                "StaticWebAssets",
                "ForwardedHeaders_Enabled"
            );
        foreach (var module in modules)
        {
            module.AddSettings(catalog);
        }

        return catalog;
    }

    /// <summary>Returns the organisation's time zone.</summary>
    public static TimeZoneInfo GetTimeZone(this HttpContext http) =>
        http.RequestServices.GetRequiredService<PublicOptions>().Zone;

    /// <summary>Binds and validates all settings. Call it before registering other services.</summary>
    /// <returns>The error messages. If there are any, the host must not start.</returns>
    public static IReadOnlyList<string> AddSettings(
        this WebApplicationBuilder builder,
        IReadOnlyList<IApiModule> modules
    )
    {
        // The appsettings.json next to the executable holds the installation's defaults. Add it with the lowest
        // priority, so that the file in the working directory overrides it.
        if (
            Path.GetFullPath(AppContext.BaseDirectory)
            != Path.GetFullPath(builder.Environment.ContentRootPath + Path.DirectorySeparatorChar)
        )
        {
            var file = Path.Combine(AppContext.BaseDirectory, "appsettings.json");
            var source = new JsonConfigurationSource
            {
                Path = file,
                Optional = true,
                ReloadOnChange = false,
            };
            source.ResolveFileProvider();
            builder.Configuration.Sources.Insert(0, source);
        }

        builder.Services.AddSingleton(TimeProvider.System);
        var problems = Create(modules).BindAndValidate(builder.Configuration, builder.Services);
        return problems.Count > 0 ? problems : builder.AddAddresses(builder.Services.GetSettings<HttpsOptions>());
    }
}
