using System.Reflection;
using Actors.Api.Printing;
using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

public sealed class PrintSimulationTests : SimulationTests
{
    protected override Type SetupType => typeof(CopyShop);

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
            ["The world's two terminals exist from the start, and their names decide nothing."] =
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
    public Task Job_AtATerminalThatDies_DoesNotComeOutWhenItIsBack() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(AdasLetter, Windows, PowerFails: true)
            TypePin(AdasLetter, Kiosk)
            WorkOnJob(Done)
            PlugIn(Windows)
            ScanCode(BobsForm, Windows, WithAnother: true, PowerFails: true)
            Wait(ADay)
            PlugIn(Windows)
            ScanCode(AdasLetter, Windows)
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
            WorkOnJob(Printing)
            Wait(ADay)
            WorkOnJob(Done)
            """
        );

    [Fact]
    public Task Restore_FileOfAWaitingJobDeletedSince_DoesNotPrintIt() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(AdasLetter, Kiosk)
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
            ScanCode(BobsForm, Kiosk)
            NothingCameOut(BobsForm)
            TypePin(GussMap, Windows)
            NothingCameOut(GussMap, ByStranger: true)
            NothingCameOut(GussMap)
            AnswerRefundRequest(GussMap, Grants: true)
            ScanCode(AdasLetter, Windows)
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
            WorkOnJob(Stopped)
            NothingCameOut(AdasThesis)
            AnswerRefundRequest(AdasThesis)
            WorkOnJob(FailsAfterOneSheet)
            AnswerRefundRequest(AdasThesis, Grants: true)
            TypePin(BobsForm, Kiosk)
            WorkOnJob(Stopped)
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
            ScanCode(BobsForm, Windows)
            Deactivate()
            TypePin(BobsForm, Windows)
            """
        );

    [Fact]
    public Task NoPaper_ReportedAfterTheVisitorHasLeft_CancelsTheJobAtOnce() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            ScanCode(AdasThesis, Kiosk)
            WorkOnJob(Taken)
            Wait(AnHour)
            TypePin(AdasThesis, Kiosk)
            WorkOnJob(NoPaper)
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
