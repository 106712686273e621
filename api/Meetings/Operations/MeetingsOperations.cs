using Actors.Api.StaffConsole;
using Actors.Api.StaffConsole.Meetings;

namespace Actors.Api.Meetings;

/// <summary>Adds the test of the BigBlueButton servers to the settings.</summary>
internal static class MeetingsOperations
{
    public static void AddMeetingsOperations(this IServiceCollection services)
    {
        services.AddSingleton<BbbTestService>();
        services.AddSingleton(new SlotContent(ConsoleSlots.ConnectionTests, typeof(BbbTestCard), Order: 20));
    }
}
