using Actors.Api.Permits;
using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Permits;

/// <summary>Adds the permits module to the console.</summary>
internal static class PermitsConsole
{
    private static readonly ConsoleModule s_module = new(
        PermitsGrainModule.Product,
        typeof(PermitsConsole),
        Icons.Named("id-card"),
        Translatable("Permits"),
        Translatable("A public permit check, with alerts and reports for staff."),
        Translatable(
            "Switch off permits? The public permit check and the API stop working. Scheduled imports, alerts and report emails continue."
        )
    );

    public static void AddPermitsConsole(this IServiceCollection services)
    {
        services.AddSingleton(s_module);
        services.AddSingleton(
            new MenuEntry(
                Translatable("Permits"),
                Icons.Named("id-card"),
                PermitsGrainModule.Product,
                [
                    new("permits", PermitScopes.Read, Translatable("Permits")),
                    new("permits/lookup", PermitScopes.Lookup, Translatable("Look up a permit")),
                ]
            )
        );
        services.AddSingleton<IHomeContributor, PermitsHome>();
    }
}
