using Actors.Api.Operations;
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

    public static void MapBbbTest(this IEndpointRouteBuilder app) =>
        app.MapSettingsGroup()
            .MapPost("tests/bbb", (Caller caller, BbbTestService service) => service.TestBbbAsync(caller))
            .WithName("testBbb")
            .WithSummary("Tests the connection from each silo to each BigBlueButton server.");
}
