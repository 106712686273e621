using System.Reflection;
using Actors.Api.Tallying;
using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

public sealed class FairSimulationTests : SimulationTests
{
    protected override Type SetupType => typeof(Fair);

    protected override Assembly ApiAssembly => typeof(TallyingApiModule).Assembly;

    protected override Dictionary<string, string[]> OperationsWithoutStep =>
        new()
        {
            ["It changes nothing. It is a preview, a search or a test email."] =
            [
                "POST /api/campaigns/{slug}/desk/search",
                "POST /api/campaigns/{slug}/import/refused.xlsx",
                "POST /api/campaigns/{slug}/mailing/preview",
                "POST /api/campaigns/{slug}/mailing/test",
                "POST /api/campaigns/{slug}/messages/preview",
                "POST /api/campaigns/{slug}/messages/test",
                "POST /api/campaigns/{slug}/move/preview",
                "POST /api/campaigns/{slug}/shop/preview",
                "POST /api/campaigns/{slug}/sign-up/preview",
                "POST /pointage/barcode",
                "POST /pointage/search",
            ],
            ["It builds the world, whose setup varies the timetable and the entry rules."] =
            [
                "POST /api/campaigns",
                "PUT /api/campaigns/{slug}",
                "POST /api/campaigns/{slug}/readers",
                "PUT /api/campaigns/{slug}/zones/{zone}",
                "POST /api/campaigns/{slug}/presets/{presetId}",
            ],
            ["It is another way to a change that has a step."] =
            [
                "AttendeeBulkService.ChangeAsync",
                "AttendeeBulkService.ResendTicketsAsync",
                "POST /api/campaigns/{slug}/certificates",
                "POST /api/campaigns/{slug}/certificates/batch",
                "POST /api/campaigns/{slug}/mailing/resend",
                "POST /api/campaigns/{slug}/sessions/delete",
                "POST /api/campaigns/{slug}/early-scans/void",
                "POST /qrcode/{campaign}/save-certificate",
                "POST /qrcode/{campaign}/save-certificate/{uuid}",
                "SignUpSettingsService.UnpublishSignUpAsync",
            ],
            ["It is another transport for scans. The convergence properties and the gossip tests cover those."] =
            [
                "ReadersHub.Scan",
                "ReadersHub.Sync",
                "POST /pointage/peers",
                "POST /pointage/relay",
                "POST /qrcode/{campaign}/tally/{reader}",
            ],
            ["It changes what scanners may do. The world changes only the rights and the end of one of them."] =
            [
                "CampaignService.RestrictReadersAsync",
                "GuessableBarcodeService.SetCheckedOfflineAsync",
                "POST /api/campaigns/{slug}/readers/{readerId}/replace",
                "POST /api/campaigns/{slug}/keys",
                "POST /qrcode/{campaign}/save-reader",
                "POST /qrcode/{campaign}/save-reader/{uuid}",
            ],
            ["The world has no questions, and changes neither a ticket type nor a ticket's own dates."] =
            [
                "AttendeeBulkService.ChangeValidityAsync",
                "EntryRulesService.SetTypeDaysAsync",
                "PassIssueService.SendNewTicketAsync",
                "PUT /api/campaigns/{slug}/ticket-types/{type}",
                "DELETE /api/campaigns/{slug}/ticket-types/{type}",
                "POST /api/campaigns/{slug}/ticket-types/{type}/apply-period",
                "POST /events/{slug}/sign-ups/{token}/answers",
                "SignUpAnswerService.DiscloseAnswersAsync",
            ],
            ["The world has no ticket shop."] =
            [
                "PUT /api/campaigns/{slug}/shop",
                "PUT /api/campaigns/{slug}/shop/device",
                "POST /api/campaigns/{slug}/shop/sync",
                "DELETE /api/campaigns/{slug}/shop",
            ],
            ["It ends the whole event, or follows its end."] =
            [
                "DELETE /api/campaigns/{slug}",
                "POST /api/campaigns/{slug}/anonymise",
                "PUT /api/campaigns/{slug}/archive",
                "PUT /api/campaigns/{slug}/postponement",
                "POST /ticket/{campaign}/{uuid}/name",
                "SignUpSettingsService.AllowAttendanceCertificatesAsync",
                "SignUpSettingsService.RequireCertificateDatesAsync",
            ],
            ["It dismisses a warning for staff, and changes no ticket."] =
            [
                "LostTicketService.ClearLostTicketsAsync",
                "DELETE /api/campaigns/{slug}/readers/{readerId}/speed-warning",
                "PUT /api/campaigns/{slug}/readiness/{findingId}/dismissal",
                "DELETE /api/campaigns/{slug}/readiness/{findingId}/dismissal",
                "POST /api/campaigns/{slug}/conflicts/{conflictId}/resolve",
            ],
            [
                "It changes the wording or the pace of emails. The invariants expect each email once the host has settled."
            ] =
            [
                "DELETE /api/campaigns/{slug}/mailing",
                "PUT /api/campaigns/{slug}/mailing/message",
                "POST /api/campaigns/{slug}/messages/{id}/stop",
                "POST /api/campaigns/{slug}/messages/{id}/resume",
                "POST /events/{slug}/emails",
            ],
        };

    [Fact]
    public Task ExtendCourse_AfterExceptionsAndACopy_EqualsHavingMadeItLonger() =>
        ReplayAsync(
            """
            Fair(NightOfClockChange, TwoDaysAhead, Empty)
            AddCourse(Fortnightly, AtNight: true)
            ChangeLesson(Last, Move)
            ExtendCourse()
            ChangeLesson(First, CallOff)
            ChangeLesson(Last, Delete)
            CopyCourse()
            ExtendCourse()
            """
        );

    [Fact]
    public Task TickDate_ThroughAReplacementAPostponementAndATransfer_StaysWithItsHolderAndDay() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, Full)
            CheckIn(Dan, Desk)
            Wait(AnHour)
            TickDate(Ada, First)
            Replace(Ada)
            Move(First, ADayLater)
            Transfer(Ada, Bob)
            Transfer(Dan, Cleo)
            """
        );

    [Fact]
    public Task UntickDate_AfterTheBackup_SurvivesTheRestore() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, Full)
            Wait(AnHour)
            TickDate(Ada, First)
            TickDate(Dan, First)
            BackUp()
            UntickDate(Ada)
            Restore()
            """
        );

    [Fact]
    public Task Import_IntoPlacesThatAreHeld_WarnsOfOverbooking() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, Empty)
            SendForm(Dan, First, WithChild)
            Import(Cleo, First, Usual)
            """
        );

    [Theory]
    [InlineData("ChangeOwnDate(Dan, First)")]
    [InlineData("ChangeSession(Dan, First)")]
    public Task Restore_OfATicketThatHadLeftACalledOffSession_RevokesIt(string change) =>
        ReplayAsync(
            $"""
            Fair(Daily, DoorsOpen, Empty, DefaultRules)
            Book(Dan, Second, Alone)
            BackUp()
            {change}
            CallOff(Second)
            Restore()
            """
        );

    [Fact]
    public Task ConfirmAgain_WhileWaitingWithAnotherTicket_KeepsThePosition() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneWaiting)
            Import(Bob, Third, Usual)
            Import(Bob, First, OtherHolder)
            ConfirmAgain(Cleo)
            """
        );

    [Fact]
    public Task Offer_ToAPersonWhoGotATicketMeanwhile_IsMadeOnlyOnceThatIsGone() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, OneWaiting)
            Transfer(Dan, Cleo)
            Revoke(Ada)
            Revoke(Cleo)
            AcceptOffer(Cleo)
            """
        );

    [Fact]
    public Task GivePlace_ToAPersonWhoGotATicketMeanwhile_GivesNoSecond() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, OneWaiting)
            Transfer(Dan, Cleo)
            GivePlace(Cleo)
            """
        );

    [Fact]
    public Task Import_AfterTheEventWasCalledOff_IsRefusedInItsPreviewToo() =>
        ReplayAsync(
            """
            Fair(NoSessions, TwoDaysAhead, Empty)
            CallOff(First)
            Import(Ada, First, Usual)
            """
        );

    [Fact]
    public Task UndoImport_AfterItsSessionHasMoved_TakesTheChangeBack() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, Empty)
            Import(Ada, First, Usual)
            Move(First, AnHourLater)
            UndoImport()
            Import(Ada, First, Usual)
            Import(Ada, First, Cancelled)
            Move(First, AnHourLater)
            UndoImport()
            """
        );

    [Fact]
    public Task UndoImport_WhosePlaceWasTakenSince_WarnsOfOverbooking() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, OneBooked)
            Import(Bob, First, Usual)
            Import(Bob, First, CancelledAndRevoked)
            Book(Cleo, First, Alone)
            UndoImport()
            """
        );

    [Fact]
    public Task RequestToConfirm_MailServerReturnsAfterTheSession_IsNotSent() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, Empty)
            StopMailServer()
            SendForm(Ada, First, Alone)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            StartMailServer()
            """
        );

    [Fact]
    public Task Confirmation_SessionMovedDuringAnOutage_ArrivesWithTheNewTimes() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, Empty)
            StopMailServer()
            SendForm(Ada, First, Alone)
            Move(First, AnHourLater)
            StartMailServer()
            Confirm(Ada)
            """
        );

    [Fact]
    public Task Confirmation_OneOfItsSessionsCalledOffDuringAnOutage_ArrivesOnlyForTheOthers() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, Empty)
            StopMailServer()
            SendForm(Ada, First, Alone, AndNext: true)
            SendForm(Bob, First, Alone)
            CallOff(First)
            StartMailServer()
            Confirm(Ada)
            """
        );

    [Fact]
    public Task Offer_SessionMovedDuringAnOutage_ArrivesWithTheNewTimes() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, OneWaiting)
            StopMailServer()
            Revoke(Ada)
            Move(First, AnHourLater)
            StartMailServer()
            AcceptOffer(Cleo)
            """
        );

    [Fact]
    public Task Offer_PlaceGivenDuringAnOutage_IsNotSent() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, OneWaiting)
            StopMailServer()
            Revoke(Ada)
            GivePlace(Cleo)
            StartMailServer()
            """
        );

    [Fact]
    public Task Replace_RevokedTicketWhoseHolderHasLeftSince_KeepsTheExit() =>
        ReplayAsync(
            """
            Fair(NoSessions, DoorsOpen, OneBooked)
            CheckIn(Ada, Desk)
            Revoke(Ada)
            CheckEverybodyOut()
            Replace(Ada, Revoked: true)
            Replace(Ada)
            CheckIn(Ada, Scanner)
            """
        );

    [Fact]
    public Task Move_BeforeAndAfterAReplacement_UpdatesTheCalendarEntry() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked)
            Move(First, AnHourLater)
            Replace(Ada)
            Move(First, AnHourLater)
            """
        );

    [Fact]
    public Task CallOff_AfterAReplacement_CancelsTheCalendarEntry() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked)
            Replace(Ada)
            CallOff(First)
            """
        );

    [Fact]
    public Task ChangeOwnDate_AwayAndBack_UpdatesTheCalendarAndPassesNoWaitingParty() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, OneWaiting)
            ChangeOwnDate(Ada, Second)
            ChangeOwnDate(Ada, First)
            AcceptOffer(Cleo)
            Replace(Ada)
            ChangeOwnDate(Ada, Third)
            Move(Third, AnHourLater)
            """
        );

    [Fact]
    public Task Cancel_ByTheHolder_CancelsTheCalendarEntry() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked)
            Cancel(Ada)
            """
        );

    [Fact]
    public Task Lengthen_WhileAPersonIsInside_KeepsThePersonPresent() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked)
            CheckIn(Ada, Scanner)
            Lengthen(First)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            """
        );

    [Fact]
    public Task Upload_AfterTheSessionWasLengthened_KeepsThePersonPresent() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked)
            CheckInOffline(Ada)
            Wait(TenMinutes)
            Lengthen(First)
            Upload
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            """
        );

    [Fact]
    public Task UndoScan_OfAnExitBeforeTheSessionWasLengthened_KeepsThePersonPresent() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked)
            CheckIn(Ada, Scanner)
            Wait(TenMinutes)
            CheckOut(Ada)
            Lengthen(First)
            Wait(TenMinutes)
            UndoScan(Ada)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            """
        );

    [Fact]
    public Task CheckOut_AfterTheStayIsOver_IsAnExit() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked)
            CheckIn(Ada, Scanner)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            CheckOut(Ada)
            """
        );

    [Fact]
    public Task Move_TwiceDuringAMailOutage_NamesNoTimesThatWereNeverSent() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneWaiting)
            StopMailServer()
            Move(First, AnHourLater)
            Lengthen(First)
            StartMailServer()
            """
        );

    [Fact]
    public Task ClearStay_BeforeAReplacement_StaysCleared() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked)
            CheckIn(Ada, Scanner)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            ClearStay(Ada)
            Replace(Ada)
            CheckOut(Ada)
            """
        );

    [Fact]
    public Task CheckIn_ForAllDatesOnTheNextDate_IsAdmitted() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, Empty)
            AddAttendee(Ada, First, ForAllDates: true)
            CheckIn(Ada, Scanner)
            Wait(ADay)
            CheckIn(Ada, Scanner)
            """
        );

    [Fact]
    public Task Lengthen_OfASleepover_KeepsATicketForAllDatesPresent() =>
        ReplayAsync(
            """
            Fair(Overnight, DoorsOpen, Empty)
            AddAttendee(Ada, First, ForAllDates: true)
            Wait(AnHour)
            CheckIn(Ada, Scanner)
            Lengthen(First)
            WaitUntil(JustAfter, SecondBoundary)
            WaitUntil(JustAfter, NextBoundary)
            WaitUntil(JustAfter, NextBoundary)
            """
        );

    [Fact]
    public Task Transfer_AndBack_KeepsEachStayWithItsPerson() =>
        ReplayAsync(
            """
            Fair(NoSessions, DoorsOpen, OneBooked, DefaultRules)
            CheckIn(Ada, Scanner)
            CheckOut(Ada)
            Transfer(Ada, Bob)
            CheckIn(Bob, Scanner)
            Transfer(Bob, Ada)
            """
        );

    [Fact]
    public Task Move_ToTheNextDayAfterAnEntry_ListsNoOneAsArrived() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneBooked, DefaultRules)
            CheckIn(Ada, Scanner)
            Move(First, ADayLater)
            """
        );

    [Fact]
    public Task Offer_PartyBecomesSmaller_NeedsNoSecondEmail() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, OneWaiting, DefaultRules)
            ChangeOwnDate(Ada, Second)
            Book(Dan, Second, WithChild)
            FreePlace(Ada)
            EraseChild(Dan)
            Wait(TenMinutes)
            """
        );

    [Fact]
    public Task UndoImport_OfARevocationAfterACallOff_KeepsItAsThePreviewSaid() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, Empty, DefaultRules)
            Import(Ada, Third, Usual)
            Import(Ada, Third, CancelledAndRevoked)
            CallOff(Third)
            UndoImport()
            """
        );

    [Fact]
    public Task UndoImport_OfAMoveFromASessionThatWasDeleted_KeepsIt() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, Empty, DefaultRules)
            Import(Ada, Third, Usual)
            Import(Ada, Second, Usual)
            DeleteSession(Third)
            UndoImport()
            """
        );

    [Fact]
    public Task Offer_ForTheCompanionOfABlockedHolderOfATransferredTicket_IsMade() =>
        ReplayAsync(
            """
            Fair(Daily, DoorsOpen, Full, DefaultRules)
            Transfer(Ada, Cleo)
            Book(Cleo, Third, WithCompanion, AndNext: true)
            Block(Cleo)
            ChangeSession(Cleo, Third)
            """
        );
}
