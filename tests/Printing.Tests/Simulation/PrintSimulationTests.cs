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
    public Task QrCode_GrainReactivated_IsReplacedWhenItExpires() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ShowPin(AdasLetter)
            ShowPin(AdasLetter)
            Deactivate()
            ShowPin(AdasLetter)
            ShowPin(AdasLetter)
            ShowPin(AdasLetter)
            ShowPin(AdasLetter)
            """
        );

    [Fact]
    public Task SetLimit_JobWaitsSinceBefore_CountsItsSheets() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            TypePin(AdasThesis, Kiosk)
            SetLimit(Ada, SixADay)
            TypePin(AdasLetter, Windows)
            """
        );

    [Fact]
    public Task HelpDesk_OptionsChangedWhileAJobWaits_KeepsTheNewSheets() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            TypePin(AdasLetter, Kiosk)
            ChangeOptions(AdasLetter, TwoCopies)
            WorkOnJob(Done)
            """
        );

    [Fact]
    public Task HelpDesk_JobFailsAtALaterFile_ShowsTheFirstAsPrinted() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(AdasLetter, Kiosk, WithAnother: true)
            WorkOnJob(FailsAtLastSheet)
            """
        );

    [Fact]
    public Task Progress_TerminalDownloadsOneOfTwoFiles_IsShownForEach() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(AdasLetter, Windows, WithAnother: true, PowerFails: true)
            CancelAtTerminal(Windows)
            """
        );

    [Fact]
    public Task Cancel_LaterJobWasPrintedElsewhere_ConfirmsTheCancellation() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ScanCode(AdasLetter, Kiosk)
            ScanCode(AdasLetter, Windows)
            CancelPrint(AdasLetter, ByStaff: true)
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
    public Task Job_KioskVanishedWhilePrinting_IsGivenUpAfterADay() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            SetLimit(Ada, SixADay)
            TypePin(AdasLetter, Kiosk)
            WorkOnJob(Printing)
            Unplug(Kiosk)
            Wait(ADay)
            Wait(ADay)
            """
        );

    [Fact]
    public Task Refund_OfAReleasedPrint_LowersTheReleasedSheetsInEveryView() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            SetLimit(Ada, Zero)
            Release(AdasLetter)
            TypePin(AdasLetter, Kiosk)
            WorkOnJob(Done)
            Refund(AdasLetter)
            """
        );

    [Fact]
    public Task UndoImport_BlockLiftedAndSetAgain_KeepsIt() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ImportMembers(WithoutBob, BlockAndUnblock, Ada, Usual)
            SetLimit(Bob, None)
            SetLimit(Bob, Zero)
            UndoImport()
            """
        );

    [Fact]
    public Task Cancel_EarlierJobRemainsAndTheLatestIsDone_KeepsShowingTheLatest() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            ScanCode(AdasThesis, Windows, WithAnother: true, PowerFails: true)
            ScanCode(BobsForm, Kiosk, WithAnother: true)
            WorkOnJob(Done)
            CancelPrint(AdasLetter)
            """
        );

    [Fact]
    public Task GuestJob_OpenAfterItsFilesLastDay_CountsOnlyForAllGuests() =>
        ReplayAsync(
            """
            CopyShop(MidJune, TwelveAMonth)
            Send(GwensPlan, Form, Plain)
            WaitUntil(JustBefore, SecondBoundary)
            ScanCode(GwensPlan, Kiosk)
            WorkOnJob(Taken)
            WaitUntil(JustAfter, ThirdBoundary)
            Send(GwensPlan, Form, Plain)
            """
        );

    [Fact]
    public Task Import_GivesAMembersNumberToAStranger_BlocksTheMember() =>
        ReplayAsync(
            """
            CopyShop(MidJune, None)
            ImportMembers(WithoutBob, BlockAndUnblock, Ada, Usual, ReusesNumber: true)
            """
        );
}
