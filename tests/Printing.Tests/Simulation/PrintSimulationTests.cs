using System.Reflection;
using Actors.Api.Printing;
using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

public sealed class PrintSimulationTests : SimulationTests
{
    protected override Type SetupType => typeof(CopyShop);

    protected override Type YearWorldType => typeof(PrintYear);

    protected override Assembly ApiAssembly => typeof(PrintingApiModule).Assembly;

    protected override Dictionary<string, string[]> OperationsWithoutStep =>
        new()
        {
            ["Other paths to an operation that has a step."] =
            [
                "POST /qr",
                "POST /admin/reboot",
                "POST /admin/update",
                "POST /print/admin/reboot",
                "POST /print/admin/update",
                "POST /ipp/print/{key}/{job:int}",
            ],
            ["It removes one member and adds another, and both have a step."] = ["MemberService.ReplaceMemberAsync"],
            ["They store nothing."] =
            [
                "POST /api/print/members/import/refused.xlsx",
                "POST /api/print/terminal-printer",
                "POST /print/share",
                "TerminalsHub.GetPinLockSeconds",
            ],
            ["Wrong PINs are counted in memory, and the world never reaches a limit. TerminalLockTests covers it."] =
            [
                "DELETE /api/print/terminals/{terminalId}/pin-lock",
            ],
            ["The world's terminals exist from the start, and their names decide nothing."] =
            [
                "POST /api/print/terminals",
                "PATCH /api/print/terminals/{terminalId}",
                "POST /api/print/pairings",
                "POST /api/print/terminals/pair",
            ],
            ["Printing by email needs an IMAP server. MailboxTests covers it."] =
            [
                "POST /api/print/printers/{secret}/mail/codes",
                "PUT /api/print/printers/{secret}/mail",
            ],
            ["It signs a device in to the Notifications module, which has its own simulation."] =
            [
                "POST /api/print/printers/{secret}/tokens",
            ],
        };

    [Fact]
    public Task Jam_FilePrintedElsewhereOrDeleted_ChargesWhatCameOutAndDropsTheRest() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            TypePin(AdasThesis, Kiosk)
            WorkOnJob(Kiosk, JamsAfterOneSheet)
            WorkOnJob(Kiosk, JamsAfterOneSheet)
            TypePin(AdasThesis, Browser)
            WorkOnJob(Browser, Done)
            Refund(AdasThesis, Oldest: true, ByFile: true)
            TypePin(BobsForm, Kiosk)
            WorkOnJob(Kiosk, OneSheet)
            DeleteFile(BobsForm, Sender)
            WorkOnJob(Kiosk, JamsAfterOneSheet)
            Refund(BobsForm)
            TypePin(GussMap, Kiosk)
            WorkOnJob(Kiosk, NoPaper)
            SetGuestPrinting(Off)
            TypePin(GussMap, Windows)
            """
        );

    [Fact]
    public Task Kiosk_GoneInTheMiddleOfAJob_HoldsNothingAndIsCorrectedDaysLater() =>
        ReplayAsync(
            """
            CopyShop(EndOfMonth, SixADay)
            TypePin(AdasThesis, Kiosk)
            WorkOnJob(Kiosk, OneSheet)
            Unplug(Kiosk)
            WorkOnJob(Kiosk, JamsAfterOneSheet)
            TypePin(AdasLetter, Windows)
            TypePin(BobsForm, Browser)
            WorkOnJob(Browser, DiesAfterOneSheet)
            Refund(AdasThesis)
            Wait(ADay)
            Wait(ADay)
            PlugIn(Kiosk)
            PlugIn(Browser)
            """
        );

    [Fact]
    public Task Job_OneOfItsPrintsCancelled_PrintsAndChargesTheOthers() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(AdasLetter, Kiosk, WithTwoOthers)
            WorkOnJob(Kiosk, OneSheet)
            DeleteFile(AdasThesis, Sender)
            WorkOnJob(Kiosk, Done)
            WorkOnJob(Kiosk, Done)
            ScanCode(GussMap, Browser, WithAnother)
            WorkOnJob(Browser, OneSheet)
            CancelPrint(GussMap)
            CancelPrint(GussMap, ByStaff: true)
            WorkOnJob(Browser, Done)
            ScanCode(BobsForm, Browser, Alone)
            WorkOnJob(Browser, OneSheet)
            CancelAtTerminal(Browser)
            """
        );

    [Fact]
    public Task Pin_LookedUpByTheWindowsTerminal_IsChargedByItsDownloadAlone() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            TypePin(AdasThesis, Windows, Stalls: true)
            TypePin(AdasThesis, Windows, Stalls: true)
            Wait(TenMinutes)
            DownloadLate()
            TypePin(AdasThesis, Windows, Stalls: true)
            Restart()
            DownloadLate()
            ScanCode(BobsForm, Windows, Alone)
            ScanCode(GussMap, Windows, Alone)
            TypePin(AdasLetter, Windows, Stalls: true)
            CancelPrint(AdasLetter)
            DownloadLate()
            """
        );

    [Fact]
    public Task Member_InAGroupAndAfterHerLastDay_IsRefusedWithTheReason() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            SaveGroup(SixADay)
            SetMembership(Ada, EndsToday, InGroup: true)
            TypePin(AdasLetter, Windows)
            TypePin(AdasThesis, Windows)
            RemoveGroup()
            TypePin(AdasThesis, Windows)
            WaitUntil(JustAfter, NextBoundary)
            TypePin(AdasLetter, Windows)
            TypePin(AdasLetter, Kiosk)
            Release(AdasLetter)
            """
        );

    [Fact]
    public Task Jam_AcrossRestartsAndARestore_IsChargedAsLastSeen() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            ScanCode(BobsForm, Kiosk, WithAnother)
            WorkOnJob(Kiosk, JamsAfterOneSheet)
            Deactivate()
            Restart()
            TypePin(GussMap, Browser)
            WorkOnJob(Browser, OneSheet)
            BackUp()
            WorkOnJob(Kiosk, Done)
            Unplug(Browser)
            Restore()
            CancelJobs(BobsForm)
            CancelJobs(BobsForm, ByStaff: true)
            SetGuestPrinting(Off)
            """
        );

    [Fact]
    public Task Job_OneFileAboutToExpire_PrintsTheOther() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            WaitUntil(JustBefore, SecondBoundary)
            ScanCode(GussMap, Windows, WithAnother, PowerFails: true)
            PlugIn(Windows)
            """
        );

    [Fact]
    public Task Job_JammedOrSilentForLong_DoesNotPrintItsOtherFilesUnattended() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(GussMap, Kiosk, WithAnother)
            WorkOnJob(Kiosk, JamsAfterOneSheet)
            ScanCode(BobsForm, Browser, Alone)
            WorkOnJob(Browser, GoesOfflineAfterOneSheet)
            Wait(ADay)
            Wait(AnHour)
            Wait(AnHour)
            PlugIn(Browser)
            """
        );

    [Fact]
    public Task Job_AtATerminalThatDies_DoesNotComeOutWhenItIsBack() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(AdasLetter, Windows, Alone, PowerFails: true)
            TypePin(AdasLetter, Kiosk)
            WorkOnJob(Kiosk, Done)
            PlugIn(Windows)
            ScanCode(BobsForm, Windows, WithAnother, PowerFails: true)
            Wait(ADay)
            PlugIn(Windows)
            ScanCode(AdasLetter, Windows, Alone)
            TypePin(AdasLetter, Windows)
            TypePin(AdasLetter, Windows)
            """
        );

    [Fact]
    public Task Print_ReportedInTheNextMonth_CountsForTheMonthInWhichItCameOut() =>
        ReplayAsync(
            """
            CopyShop(EndOfMonth, TwelveAMonth)
            TypePin(AdasThesis, Kiosk)
            WorkOnJob(Kiosk, OneSheet)
            Wait(ADay)
            WorkOnJob(Kiosk, Done)
            """
        );

    [Fact]
    public Task Restore_FileOfAWaitingJobDeletedSince_DoesNotPrintIt() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(AdasLetter, Kiosk, Alone)
            BackUp()
            DeleteFile(AdasLetter, Sender)
            Restore()
            """
        );

    [Fact]
    public Task NothingCameOut_AcrossAnswersARestoreAndADeletion_RefundsOnce() =>
        ReplayAsync(
            """
            CopyShop(EndOfMonth, TwelveAMonth)
            ScanCode(BobsForm, Kiosk, Alone)
            NothingCameOut(BobsForm)
            TypePin(GussMap, Windows)
            NothingCameOut(GussMap, ByStranger: true)
            NothingCameOut(GussMap)
            AnswerRefundRequest(GussMap, Grants: true)
            ScanCode(AdasLetter, Windows, Alone)
            NothingCameOut(AdasLetter, ByStranger: true)
            NothingCameOut(AdasLetter)
            BackUp()
            AnswerRefundRequest(AdasLetter, Grants: true)
            Restore()
            AnswerRefundRequest(AdasLetter)
            DeleteFile(AdasLetter, Sender)
            AnswerRefundRequest(AdasLetter, Grants: true)
            AnswerRefundRequest(AdasLetter, Grants: true)
            AnswerRefundRequest(AdasLetter)
            """
        );

    [Fact]
    public Task NothingCameOut_BeforeTheJobIsCharged_RefundsOnlyWhatIsChargedLater() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            TypePin(AdasThesis, Kiosk)
            WorkOnJob(Kiosk, JamsAfterOneSheet)
            NothingCameOut(AdasThesis)
            AnswerRefundRequest(AdasThesis)
            WorkOnJob(Kiosk, FailsAfterOneSheet)
            AnswerRefundRequest(AdasThesis, Grants: true)
            TypePin(BobsForm, Kiosk)
            WorkOnJob(Kiosk, JamsAfterOneSheet)
            NothingCameOut(BobsForm)
            AnswerRefundRequest(BobsForm, Grants: true)
            """
        );

    [Fact]
    public Task Pin_TypedAgainAfterARestart_CountsAgainstTheLimit() =>
        ReplayAsync(
            """
            CopyShop(MidJune, SixADay)
            TypePin(BobsForm, Windows)
            ScanCode(BobsForm, Windows, Alone)
            Deactivate()
            TypePin(BobsForm, Windows)
            """
        );

    [Fact]
    public Task NoPaper_ReportedAfterTheVisitorHasLeft_CancelsTheJobAtOnce() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            ScanCode(AdasThesis, Kiosk, Alone)
            WorkOnJob(Kiosk, Begins)
            Wait(AnHour)
            TypePin(AdasThesis, Kiosk)
            WorkOnJob(Kiosk, NoPaper)
            """
        );

    [Fact]
    public Task Restore_AfterAMemberIsRenamed_KeepsTheirPrinter() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            CreatePrinter(Bob)
            BackUp()
            ImportMembers(Everyone, ChangeNothing, Bob, OtherSurname)
            Restore()
            """
        );

    [Fact]
    public Task Restore_Twice_KeepsAPrinterRevoked() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            CreatePrinter(Bob)
            BackUp()
            RevokePrinter(Bob)
            Restore()
            Restore()
            """
        );
}
