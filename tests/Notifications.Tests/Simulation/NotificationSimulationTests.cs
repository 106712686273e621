using System.Reflection;
using Actors.Api.Notifications;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

public sealed class NotificationSimulationTests : SimulationTests
{
    protected override Type SetupType => typeof(Town);

    protected override Type YearWorldType => typeof(NotificationYear);

    protected override Assembly ApiAssembly => typeof(NotificationsApiModule).Assembly;

    protected override Dictionary<string, string[]> OperationsWithoutStep =>
        new()
        {
            ["The hub calls the same grain method as the routes, which have a step."] =
            [
                "NotificationsHub.Acknowledge",
                "NotificationsHub.Forget",
            ],
            ["It stores the merged preferences as PUT does, which has a step. PreferenceEditTests covers the merge."] =
            [
                "PATCH /push/preferences",
            ],
            ["It stores nothing. The world gets each user's token from the same service."] =
            [
                "POST /api/users/{id}/tokens",
            ],
            ["It ends the tokens of pages and devices on purpose. UserTokenKeysTests covers it."] =
            [
                "POST /api/settings/secrets/user-token-key",
                "SecretsService.RotateUserTokenKeyAsync",
            ],
            ["The administrator's form of a device's test, which has a step. It waits for the result."] =
            [
                "POST /api/settings/tests/push",
                "PushTestService.CreateTestLinkAsync",
                "PushTestService.TestPushAsync",
            ],
            ["Only the sample's simulated device uses it."] = ["POST /sample/device/{key}/{id}/{verb}"],
        };

    [Fact]
    public Task Send_ScheduledForAGroup_GoesToTheMembersOfItsTime() =>
        ReplayAsync(
            """
            Town(MidJune)
            Send(ToGroup, InAnHour, Lasting)
            ChangeGroup(ReplaceWith, Bob)
            Wait(AnHour)
            Wait(TenMinutes)
            """
        );

    [Fact]
    public Task Send_TwiceWithOneTopicDuringAnOutage_PushesOnlyTheNewer() =>
        ReplayAsync(
            """
            Town(MidJune, IsUnreliable: true)
            Send(ToEveryone, Now, Lasting, HasTopic: true)
            Wait(TenMinutes)
            Send(ToEveryone, Now, Lasting, HasTopic: true)
            Wait(TenMinutes)
            RepairPushService()
            Wait(AnHour)
            Wait(AnHour)
            """
        );

    [Fact]
    public Task Send_ToEveryone_IsListedForAnUnknownUser() =>
        ReplayAsync(
            """
            Town(MidJune)
            EraseUser(Bob)
            Send(ToEveryone, Now, Lasting)
            Read(Bob, First, DismissOnPage)
            EraseUser(Ada)
            """
        );

    [Fact]
    public Task Restore_AfterTheSenderChangedItsMessages_KeepsTheCancellation() =>
        ReplayAsync(
            """
            Town(MidJune)
            Send(ToAda, InAnHour, Lasting)
            Send(ToBins, Tomorrow, Lasting)
            BackUp()
            Cancel(First)
            Replace(Last, Now, Lasting)
            Restore()
            Wait(AnHour)
            """
        );

    [Fact]
    public Task WriteSeries_InASkippedHour_KeepsTheTypedTime() =>
        ReplayAsync(
            """
            Town(BeforeClocksGoForward)
            WriteSeries(ToAda, Weekly, AtNight: true)
            ChangeTimeZone()
            Extend()
            """
        );

    [Fact]
    public Task Restore_MessageWasWithdrawnAfterItsLastPush_DoesNotPushItAgain() =>
        ReplayAsync(
            """
            Town(MidJune, IsUnreliable: true)
            Send(ToRoads, Now, Lasting)
            BackUp()
            RepairPushService()
            Wait(AnHour)
            Withdraw(First)
            Restore()
            Wait(AnHour)
            """
        );

    [Fact]
    public Task Restore_TopicWasLeftWhileAPushWaited_DoesNotPushIt() =>
        ReplayAsync(
            """
            Town(MidJune, IsUnreliable: true)
            Send(ToBins, Now, Lasting)
            BackUp()
            ChooseTopics(Desktop, OnlyRoads)
            Restore()
            RepairPushService()
            Wait(AnHour)
            """
        );

    [Fact]
    public Task Restore_UserWhomTheBackupDoesNotKnow_IsNotBroughtBackByAMute() =>
        ReplayAsync(
            """
            Town(MidJune)
            EraseUser(Bob)
            BackUp()
            SetPreferences(Bob, NeverQuiet, TownHall)
            Restore()
            """
        );

    [Fact]
    public Task Extend_AfterTheLastDateWasErased_GoesOnFromTheOthers() =>
        ReplayAsync(
            """
            Town(MidJune)
            WriteSeries(ToGroup, Weekly)
            EditFollowing(Last, NewText)
            EraseMessage(Last)
            Extend()
            """
        );

    [Fact]
    public Task Restore_TwiceAfterAWaitingPushWasMade_OwesItNoMore() =>
        ReplayAsync(
            """
            Town(MidJune, IsUnreliable: true)
            Send(ToAda, Now, RelevantForTwoHours)
            RepairPushService()
            BackUp()
            WaitUntil(JustAfter, NextBoundary)
            Wait(TenMinutes)
            Restore()
            Restore()
            """
        );
}
