using Actors.Api.Notifications;
using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Notifications;

/// <summary>Adds the notifications module to the console.</summary>
internal static class NotificationsConsole
{
    private static readonly ConsoleModule s_module = new(
        NotificationsGrainModule.Product,
        typeof(NotificationsConsole),
        Icons.Named("bell"),
        Translatable("Notifications"),
        Translatable("Messages to your users’ phones and browsers."),
        Translatable(
            "Switch off notifications? Staff and your portal can no longer send messages, and users cannot subscribe. Scheduled messages and those from other modules are still delivered."
        )
    );

    public static void AddNotificationsConsole(this IServiceCollection services)
    {
        services.AddSingleton(s_module);
        services.AddSingleton(
            new MenuEntry(
                Translatable("Notifications"),
                Icons.Named("bell"),
                NotificationsGrainModule.Product,
                "notifications",
                PushScopes.Manage
            )
        );
        services.AddSingleton<IHomeContributor, NotificationsHome>();
        services.AddSingleton(new SlotContent(ConsoleSlots.HomeDeliveries, typeof(PushQueueRow)));
    }
}
