using System.Reflection;
using Actors.Api.Meetings;
using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

public sealed class MeetingSimulationTests : SimulationTests
{
    protected override Type SetupType => typeof(AdviceCentre);

    protected override Type YearWorldType => typeof(MeetingYear);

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
    [InlineData(nameof(Story.GuestGivesUpDuringAnOutage))]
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
    public Task Reminder_InvitedDaysBefore_IsSentOnceForEachStart() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            Move(Housing, InThreeDays)
            WaitUntil(JustAfter, NextBoundary)
            Restart()
            Move(Housing, InThreeDays)
            Invite(Housing, Bob, ByEmail)
            WaitUntil(JustAfter, NextBoundary)
            """
        );

    [Fact]
    public Task Reminder_DeclinedOrCancelledWhileQueued_IsRecalled() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            Move(Housing, InThreeDays)
            Invite(Housing, Bob, ByEmail)
            StopMailServer()
            WaitUntil(JustAfter, NextBoundary)
            Decline(Housing, Ada)
            Revoke(Housing, Bob, WithNotice)
            StartMailServer()
            """
        );

    [Fact]
    public Task Reminder_MovedWhileQueued_IsRecalled() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            Move(Housing, InThreeDays)
            StopMailServer()
            WaitUntil(JustAfter, NextBoundary)
            Move(Housing, AnHourLater)
            StartMailServer()
            """
        );

    [Fact]
    public Task Reminder_MailServerDownUntilTheStart_IsRecalled() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            Move(Housing, InThreeDays)
            StopMailServer()
            WaitUntil(JustAfter, SecondBoundary)
            WaitUntil(JustAfter, NextBoundary)
            StartMailServer()
            """
        );

    [Fact]
    public Task Decline_TakenBackMovedAndHandedOver_IsKnownToEachHost() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            Decline(Housing, Ada)
            TakeBack(Housing, Ada)
            Decline(Housing, Ada)
            Invite(Housing, Otto, ByEmail)
            Move(Housing, AnHourLater)
            Decline(Housing, Ada)
            CancelWithReason(Housing)
            """
        );

    [Fact]
    public Task Decline_ToggledOften_EndsWithTheLastAnswer() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            Move(Housing, InThreeDays)
            Waver(Housing, Ada)
            WaitUntil(JustAfter, NextBoundary)
            """
        );

    [Fact]
    public Task Decline_GuestJoinsAfterAll_IsCleared() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            Decline(Housing, Ada)
            WaitUntil(JustAfter, SecondBoundary)
            TakeBack(Housing, Ada)
            Join(Housing, Ada)
            """
        );

    [Fact]
    public Task Decline_GuestErasedWhileQueued_IsNotSent() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            StopMailServer()
            Decline(Housing, Ada)
            ErasePerson(Ada)
            StartMailServer()
            """
        );

    [Fact]
    public Task Decline_AfterTheBackup_SurvivesARestore() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll, FollowsUp: true)
            BackUp()
            Decline(Housing, Ada)
            Restore()
            """
        );

    [Fact]
    public Task Outcome_InvitationStuckUntilAfterTheMeeting_BlamesNoGuestAndIsNotSent() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll)
            StopMailServer()
            Invite(Housing, Bob, ByEmail)
            KeepAppointment(Housing, HostWaitsAlone)
            Wait(AnHour)
            StartMailServer()
            """
        );

    [Fact]
    public Task Cancellation_AfterAMoveThatWasNeverSent_CoversTheFirstDate() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll)
            StopMailServer()
            Move(Housing, InThreeDays)
            Cancel(Housing)
            StartMailServer()
            """
        );

    [Fact]
    public Task Outcome_LinksUsedAgainDaysLater_Stays() =>
        ReplayAsync(
            """
            AdviceCentre(KeepsAll)
            KeepAppointment(Housing, GuestWaitsAlone)
            Wait(ADay)
            Join(Housing, Hugo)
            Join(Housing, Ada)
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
