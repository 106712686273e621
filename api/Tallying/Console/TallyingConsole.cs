using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;
using Actors.Api.StaffConsole.Tallying.Common;
using Actors.Api.StaffConsole.Tallying.Events;
using Actors.Api.StaffConsole.Tallying.Reports;
using Actors.Api.StaffConsole.Tallying.Sources;

namespace Actors.Api.StaffConsole.Tallying;

/// <summary>Adds the events module to the console.</summary>
internal static class TallyingConsole
{
    private static readonly ConsoleModule s_module = new(
        TallyingProduct.Module,
        typeof(TallyingConsole),
        Icons.Named("ticket"),
        Translatable("Events"),
        Translatable("Tickets, badges and check-in at the door."),
        Translatable(
            "Switch off events? Scanners stop, even during an event, and ticket links stop working. Scans that were not sent yet stay on the phones."
        )
    );

    public static void AddTallyingConsole(this IServiceCollection services)
    {
        services.AddSingleton(s_module);
        services.AddSingleton(
            new MenuEntry(
                Translatable("Events"),
                Icons.Named("ticket"),
                TallyingProduct.Module,
                "campaigns",
                TallyScopes.Read
            )
        );
        services.AddSingleton(
            new MenuEntry(
                Translatable("Check-in desk"),
                Icons.Named("user-check"),
                TallyingProduct.Module,
                "desk",
                TallyScopes.Desk
            )
        );
        services.AddScoped<CampaignTitleCache>();
        services.AddSingleton<IHomeContributor, TallyingHome>();
        services.AddSingleton<ICampaignChoices, CampaignChoices>();
        services.AddSingleton(new SlotContent(ConsoleSlots.GetMenuTag("campaigns"), typeof(LiveEventTag)));
        services.AddSingleton(new SlotContent(ConsoleSlots.HomeActions, typeof(NewEventButton)));
        services.AddSingleton(new SlotContent(ConsoleSlots.HomeTop, typeof(RunningEvents)));
        services.AddSingleton(new SlotContent(ConsoleSlots.HomeBottom, typeof(ComingEventsCard)));
        services.AddSingleton(new SlotContent(ConsoleSlots.EmbeddingSites, typeof(EmbeddingSitesCard)));
    }
}
