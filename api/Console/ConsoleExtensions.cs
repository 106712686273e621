using System.Xml.Linq;
using Actors.Api.StaffConsole.Shell;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;

// not Actors.Api.Console, which would hide System.Console
namespace Actors.Api.StaffConsole;

/// <summary>The staff's pages at /console: Blazor's interactive server components.</summary>
internal static class ConsoleExtensions
{
    /// <summary>Comes before AddHubs, which replaces the JSON protocol that Blazor registers.</summary>
    public static void AddStaffConsole(this IServiceCollection services)
    {
        // events and the pieces of an upload must arrive in order
        services
            .AddRazorComponents()
            .AddInteractiveServerComponents()
            .AddHubOptions(hub => hub.MaximumParallelInvocationsPerClient = 1);
        services.AddCascadingAuthenticationState();
        services.AddScoped<ConsoleState>();
        services.AddScoped<CircuitHandler>(provider => provider.GetRequiredService<ConsoleState>());
        if (services.Find<OidcOptions>() is { Authority: not null } oidc)
        {
            services.AddProvider(oidc);
        }

        services.AddDataProtection().SetApplicationName("actors").SetDefaultKeyLifetime(TimeSpan.FromDays(36_500));
        services
            .AddOptions<KeyManagementOptions>()
            .Configure<SettingStore>((keys, store) => keys.XmlRepository = new SharedKey(store));
        // it warns that the key is not encrypted; the database holds the other keys in the same way
        services.AddLogging(logging => logging.AddFilter(typeof(XmlKeyManager).FullName, LogLevel.Error));
        // the key is read when the first page is opened, not at each start
        services.Remove(services.Single(service => service.ImplementationType?.Name == "DataProtectionHostedService"));
    }

    public static void MapStaffConsole(this WebApplication app)
    {
        app.MapSignIn();
        app.MapRazorComponents<App>()
            .AddInteractiveServerRenderMode(server =>
                (server.DisableWebSocketCompression, server.ContentSecurityFrameAncestorsPolicy) = (true, null)
            )
            .WithMetadata(new RequiresSession())
            .RequireAuthorization()
            // no form is posted to a page: all that it does goes over its websocket
            .DisableAntiforgery()
            .Add(endpoint =>
            {
                if (endpoint.Metadata.OfType<ComponentTypeMetadata>().Any())
                {
                    endpoint.Metadata.Add(new HttpMethodMetadata([HttpMethods.Get]));
                }
            });
    }

    /// <summary>The data protection key of all processes, so that one may serve a page and another its websocket. The first one stored wins.</summary>
    private sealed class SharedKey(SettingStore store) : IXmlRepository
    {
        private const string Name = "data-protection-key";

        public IReadOnlyCollection<XElement> GetAllElements() =>
            Wait(() => store.ReadAsync(Name, CancellationToken.None)) is { } key
                ? [XElement.Parse(Encoding.UTF8.GetString(key))]
                : [];

        public void StoreElement(XElement element, string friendlyName) =>
            Wait(() =>
                store.GetOrCreateAsync(Name, () => Encoding.UTF8.GetBytes(element.ToString()), CancellationToken.None)
            );

#pragma warning disable VSTHRD002 // the interface is synchronous, and is called once a day
        private static T Wait<T>(Func<ValueTask<T>> call) => Task.Run(() => call().AsTask()).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
    }
}
