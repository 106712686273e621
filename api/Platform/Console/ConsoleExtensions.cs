using System.Xml.Linq;
using Actors.Api.StaffConsole.Accounts;
using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;
using Actors.Api.StaffConsole.Shell;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.Extensions.DependencyInjection.Extensions;

// The namespace is not Actors.Api.Console, because that would hide System.Console.
namespace Actors.Api.StaffConsole;

/// <summary>Hosts the staff console at /console, using Blazor interactive server components.</summary>
internal static class ConsoleExtensions
{
    /// <summary>Registers the console. Call it before AddHubs, which replaces Blazor's JSON hub protocol.</summary>
    public static void AddStaffConsole(this IServiceCollection services)
    {
        // UI events and upload chunks must be processed in order.
        services
            .AddRazorComponents()
            .AddInteractiveServerComponents()
            .AddHubOptions(hub => hub.MaximumParallelInvocationsPerClient = 1);
        services.AddCascadingAuthenticationState();
        services
            .AddSingleton<ConsoleModules>()
            .AddSingleton<ConsoleRoutes>()
            .AddSingleton<ConsoleMenu>()
            .AddSingleton<PollCache>();
        services.AddSingleton<TodayService>().AddSingleton<SetupChecklist>();
        services.TryAddSingleton<ICampaignChoices, NoCampaignChoices>();
        services.AddScoped<ConsoleState>();
        services.AddScoped<CircuitHandler>(provider => provider.GetRequiredService<ConsoleState>());
        if (services.GetSettings<OidcOptions>() is { IsActive: true } oidc)
        {
            services.AddOidcProvider(oidc);
        }

        services.AddDataProtection().SetApplicationName("actors").SetDefaultKeyLifetime(TimeSpan.FromDays(36_500));
        services
            .AddOptions<KeyManagementOptions>()
            .Configure<SecretStore>((keys, store) => keys.XmlRepository = new DatabaseKeyRepository(store));

        // Suppress the warning that the data protection key is stored unencrypted. SecretStore encrypts it if
        // Secrets:Key is set, and otherwise the status page warns.
        services.AddLogging(logging => logging.AddFilter(typeof(XmlKeyManager).FullName, LogLevel.Error));
    }

    public static void MapStaffConsole(this IEndpointRouteBuilder app)
    {
        app.MapSignIn();
        app.MapAccountPages();
        app.MapProxyCheck();
        app.MapBackupDownload();
        var modules = app.ServiceProvider.GetRequiredService<ConsoleModules>();
        app.MapRazorComponents<App>()
            .AddAdditionalAssemblies(modules.AdditionalAssemblies)
            .AddInteractiveServerRenderMode(server =>
            {
                server.DisableWebSocketCompression = true;
                server.ContentSecurityFrameAncestorsPolicy = null;
                // A circuit belongs to the sign-in session that opened it, so no request may give it another identity.
                server.ConfigureConnection = connection => connection.EnableAuthenticationRefresh = false;
            })
            .WithMetadata(new RequiresSession())
            .RequireAuthorization()
            // Antiforgery tokens are not needed, because pages accept no form posts. All actions use the WebSocket.
            .DisableAntiforgery()
            .Add(endpoint =>
            {
                if (endpoint.Metadata.OfType<HubMetadata>().Any())
                {
                    HubExtensions.GuardHubEndpoint(endpoint, "/_blazor", http =>
                        SessionService.GetSessionId(http.User)!
                    );
                }

                if (endpoint.Metadata.OfType<ComponentTypeMetadata>().FirstOrDefault() is { } page)
                {
                    endpoint.Metadata.Add(new HttpMethodMetadata([HttpMethods.Get]));
                    if (modules.Find(page.Type) is { } required)
                    {
                        endpoint.Metadata.Add(new RequiredModule(required));
                    }
                }
            });
    }

    /// <summary>
    /// Shares one data protection key between all API processes, so that a page and its WebSocket can be served by
    /// different processes. If several processes create a key, the first one stored is kept.
    /// </summary>
    private sealed class DatabaseKeyRepository(SecretStore store) : IXmlRepository
    {
        private static readonly SecretSetting s_key = SecretSetting.DataProtectionKey;

        public IReadOnlyCollection<XElement> GetAllElements() =>
            Wait(() => store.ReadAsync(s_key, CancellationToken.None)) is { } key
                ? [XElement.Parse(Encoding.UTF8.GetString(key))]
                : [];

        public void StoreElement(XElement element, string friendlyName) =>
            Wait(() =>
                store.GetOrCreateAsync(s_key, () => Encoding.UTF8.GetBytes(element.ToString()), CancellationToken.None)
            );

#pragma warning disable VSTHRD002 // IXmlRepository is synchronous, and is called only once a day.
        private static T Wait<T>(Func<ValueTask<T>> call) => Task.Run(() => call().AsTask()).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
    }
}
