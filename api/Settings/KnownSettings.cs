using Actors.Silo.Hosting;
using Microsoft.Extensions.Configuration.Json;

namespace Actors.Api.Settings;

/// <summary>All settings of this program: those of a silo, and the front's own.</summary>
internal static class KnownSettings
{
    public static SettingsCatalog Catalog { get; } =
        SiloSettings
            .Create()
            .Add<AdminOptions>()
            .Add<AuditOptions>()
            .Add<BackupOptions>()
            .Add<Printing.MailboxOptions>()
            .Add<OidcOptions>()
            .Add<ConsoleSessionOptions>()
            .Add<ProxyOptions>()
            .Add<CorsOptions>()
            .Add<HttpsOptions>()
            .Add<LimitsOptions>()
            .AddFramework(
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

    /// <summary>The organisation's time zone.</summary>
    public static TimeZoneInfo Zone(this HttpContext http) =>
        http.RequestServices.GetRequiredService<PublicOptions>().Zone;

    /// <summary>Reads all settings before anything else is built; the answer says what is wrong, and then nothing may start.</summary>
    public static IReadOnlyList<string> AddSettings(this WebApplicationBuilder builder)
    {
        // the folder that the program is started in has the file that counts; the one beside the program has the defaults of an installation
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
        var problems = Catalog.Read(builder.Configuration, builder.Services);
        return problems.Count > 0 ? problems : builder.AddAddresses(builder.Services.Find<HttpsOptions>());
    }
}
