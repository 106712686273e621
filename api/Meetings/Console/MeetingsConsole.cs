using Actors.Api.Meetings;
using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Meetings;

/// <summary>Adds the meetings module to the console.</summary>
internal static class MeetingsConsole
{
    private static readonly ConsoleModule s_module = new(
        MeetingsGrainModule.Product,
        typeof(MeetingsConsole),
        Icons.Named("video"),
        Translatable("Meetings"),
        Translatable("Video meetings with invitations and a waiting room."),
        Translatable(
            "Switch off meetings? Invitation links stop working, including those already sent. Calls in progress and reminders continue."
        )
    );

    public static void AddMeetingsConsole(this IServiceCollection services)
    {
        services.AddSingleton(s_module);
        services.AddSingleton(
            new MenuEntry(
                Translatable("Meetings"),
                Icons.Named("video"),
                MeetingsGrainModule.Product,
                "meetings",
                MeetingScopes.Manage
            )
        );
        services.AddSingleton<IHomeContributor, MeetingsHome>();
        services.AddSingleton(new SlotContent(ConsoleSlots.HomeSide, typeof(MeetingsTodayCard)));
        services.AddSingleton(new SlotContent(ConsoleSlots.Alerts, typeof(WaitingGuestsAlert)));
    }
}
