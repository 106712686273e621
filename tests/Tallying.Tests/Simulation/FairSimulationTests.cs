using System.Reflection;
using Actors.Api.Tallying;
using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

public sealed class FairSimulationTests : SimulationTests
{
    protected override Type SetupType => typeof(Fair);

    protected override Type YearWorldType => typeof(EventYear);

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
                "POST /pointage/qr-code",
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
                "AttendeeBulkService.ChooseScopeAsync",
                "AttendeeBulkService.ResendTicketsAsync",
                "POST /api/campaigns/{slug}/certificates",
                "POST /api/campaigns/{slug}/certificates/batch",
                "POST /api/campaigns/{slug}/mailing/resend",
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
            ["It only causes emails, which PassReminderTests follow through a season."] =
            [
                "PUT /api/campaigns/{slug}/pass-reminders",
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
    public Task CheckIn_WithATicketWithoutASession_FillsAPlaceUntilItIsUndone() =>
        ReplayAsync(
            """
            Fair(BackToBack, DoorsOpen, OneBooked, DefaultRules)
            AddAttendee(Bob, First, ForAllDates: true)
            CheckIn(Bob)
            Book(Cleo, First, Alone)
            Replace(Bob)
            UndoScan(Bob)
            """
        );

    [Fact]
    public Task Upload_AfterTheLinkWasOpenedElsewhere_KeepsTheScansTimeAndItsPlaceInTheHistory() =>
        ReplayAsync(
            """
            Fair(Overnight, DoorsOpen, Empty, NightlyCheckOut)
            AddRegular(Ada)
            CheckInOffline(Ada)
            Wait(AnHour)
            CheckIn(Ada, Scanner)
            OpenLinkElsewhere()
            Wait(AnHour)
            Upload()
            UndoScan(Ada)
            """
        );

    [Fact]
    public Task CheckIn_AfterTheNightlyCheckOut_EndsWithThatNight() =>
        ReplayAsync(
            """
            Fair(Overnight, DoorsOpen, Empty, NightlyCheckOut)
            AddRegular(Ada)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            CheckIn(Ada, Scanner)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            """
        );

    [Fact]
    public Task ReturnToDoor_OnLaterNights_KeepsOnePersonAndEachNight() =>
        ReplayAsync(
            """
            Fair(Overnight, DoorsOpen, Empty, DefaultRules)
            Wait(AnHour)
            WalkIn(Ada)
            CheckIn(Ada, Scanner)
            Wait(ADay)
            ReturnToDoor(Ada)
            CheckIn(Ada, Scanner)
            UndoScan(Ada)
            CheckIn(Ada, Desk)
            Wait(ADay)
            ReturnToDoor(Ada, AtDesk: true)
            CheckIn(Ada, Desk)
            Block(Ada)
            Wait(ADay)
            ReturnToDoor(Ada)
            """
        );

    [Fact]
    public Task ChooseScope_BeforeAReplacementAndATransfer_StaysWithTheTicket() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, Empty)
            AddAttendee(Ada, First)
            ChooseScope(Ada, ForEvery: true)
            Replace(Ada)
            AddRegular(Bob)
            Transfer(Bob, Cleo)
            ChangeSession(Ada, Second)
            """
        );

    [Fact]
    public Task ReturnToDoor_LaterTheSameDay_KeepsBothSessions() =>
        ReplayAsync(
            """
            Fair(BackToBack, DoorsOpen, Empty, DefaultRules)
            Wait(AnHour)
            WalkIn(Ada)
            CheckIn(Ada, Scanner)
            Wait(AnHour)
            Wait(AnHour)
            Wait(AnHour)
            ReturnToDoor(Ada)
            CheckIn(Ada, Scanner)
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
    public Task Announce_WithTicketsForAllDates_SendsEachAddressOneEmail() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, OneWaiting)
            AddAttendee(Bob, First, ForAllDates: true)
            AddAttendee(Ada, First, ForAllDates: true)
            AddAttendee(Dan, Second)
            Announce(First, Move, ToAllDates: true)
            Replace(Bob)
            Announce(First, CallOffWithLater, ToAllDates: true)
            Wait(TenMinutes)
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
    public Task Ticket_MovedTransferredAndItsFormerHolderErased_IsFollowedByEveryView() =>
        ReplayAsync(
            """
            Fair(Daily, TwoDaysAhead, OneBooked)
            Replace(Ada)
            ChangeSession(Ada, Second)
            CallOff(First)
            Move(Second, AnHourLater)
            Transfer(Ada, Bob)
            Resend(Bob)
            Erase(Ada)
            Cancel(Bob)
            """
        );

    [Fact]
    public Task WaitingList_AfterASeriesWasTriedAndWhileOffersPause_KeepsItsTurnWithoutAPromise() =>
        ReplayAsync(
            """
            Fair(NoSessions, TwoDaysAhead, OneWaiting)
            TrySessions(AsSeries: true)
            LookWhileArchived(Cleo)
            Unpublish()
            LookAtQueue(Cleo)
            Publish()
            FreePlace(Ada)
            AcceptOffer(Cleo)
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

    [Fact]
    public Task UndoImport_AfterATickInTheRegister_KeepsTheAttendee() =>
        ReplayAsync(
            """
            Fair(NoSessions, DoorsOpen, Empty, DefaultRules)
            WaitUntil(JustAfter, NextBoundary)
            Import(Dan, First, Usual)
            TickDate(Dan, Third)
            UndoImport()
            """
        );
}
