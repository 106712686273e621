using System.Reflection;
using Actors.Api.Meetings;
using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

public sealed class MeetingSimulationTests : SimulationTests
{
    protected override Type SetupType => typeof(AdviceCentre);

    protected override Assembly ApiAssembly => typeof(MeetingsApiModule).Assembly;

    protected override Dictionary<string, string[]> OperationsWithoutStep =>
        new()
        {
            ["The world's servers are in the configuration, which cannot be changed at run time."] =
            [
                "POST /api/meetings/servers",
                "PATCH /api/meetings/servers/{name}",
                "DELETE /api/meetings/servers/{name}",
                "DELETE /api/meetings/removed-servers/{name}",
            ],
            ["It creates and ends a conference of its own, and changes no meeting."] =
            [
                "POST /api/meetings/servers/{name}/test",
                "BbbTestService.TestBbbAsync",
            ],
            ["It belongs to the room of the sample data, which no citizen is invited to."] =
            [
                "POST /sample/room/{person}/end",
                "POST /sample/room/{person}/leave",
            ],
        };

    [Fact]
    public Task HostLinks_AccessGrantedAgain_StayEnded() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll)
            TakeOwnLink(Housing, Iris)
            Dismiss(Hugo, LosesRole)
            Dismiss(Iris, IsDeactivated)
            Reinstate(Hugo)
            Reinstate(Iris)
            """
        );

    [Theory]
    [InlineData(nameof(Story.BothCome))]
    [InlineData(nameof(Story.BothComeDespiteARestart))]
    [InlineData(nameof(Story.GuestWaitsDuringAnOutage))]
    [InlineData(nameof(Story.GuestLeavesBeforeTheHostComes))]
    [InlineData(nameof(Story.GuestWaitsAlone))]
    [InlineData(nameof(Story.GuestWaitsAloneDuringARestart))]
    [InlineData(nameof(Story.HostWaitsAlone))]
    [InlineData(nameof(Story.NoOneComes))]
    [InlineData(nameof(Story.NoOneComesDuringAnOutage))]
    public Task Appointment_RunsItsCourse_HasItsOutcomeUntilAnErasure(string story) =>
        ReplayAsync(
            $"""
            AdviceCentre(KeepsAll, WaitsForHost: true)
            KeepAppointment(Housing, {story})
            ErasePerson(Ada)
            """
        );

    [Fact]
    public Task Calendars_MovedAfterARestore_AreUpdated() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll)
            BackUp()
            Move(Housing, AnHourLater)
            Move(Housing, AnHourLater)
            Restore()
            Move(Housing, Tomorrow)
            """
        );

    [Fact]
    public Task Host_LosesTheRoleDuringAMeeting_MayStayItsPastHost() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll)
            WaitUntil(JustAfter, SecondBoundary)
            Dismiss(Hugo, LosesRole)
            WaitUntil(JustAfter, NextBoundary)
            """
        );
}
