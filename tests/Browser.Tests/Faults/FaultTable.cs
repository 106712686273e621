using static Actors.Browser.Tests.Faults.Fault;

namespace Actors.Browser.Tests.Faults;

/// <summary>
/// Each page that gives a verdict or a live figure, against each fault that applies to it, with the words that the page
/// must show. <see cref="PageUnderFault.CheckAsync"/> runs a cell.
/// </summary>
/// <remarks>Each row is a test class, so that the rows run in parallel.</remarks>
public static class FaultTable
{
    public sealed class Desk
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "Check this device’s connection"),
                (NetworkRefused, "Check this device’s connection"),
                (ActorsStopped, "Actors is out of service"),
                (DatabaseStopped, "Actors is out of service"),
                (SignInExpired, "Your sign-in has timed out"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) => CheckAsync<DeskPage>(fault, words);
    }

    public sealed class Live
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "Check this device’s connection"),
                (NetworkRefused, "Check this device’s connection"),
                (ActorsStopped, "Actors is out of service"),
                (DatabaseStopped, "Actors is out of service"),
                (SignInExpired, "Your sign-in has timed out"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) => CheckAsync<LivePage>(fault, words);
    }

    public sealed class AttendanceList
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "Check this device’s connection"),
                (NetworkRefused, "Check this device’s connection"),
                (ActorsStopped, "Actors is out of service"),
                (DatabaseStopped, "Actors is out of service"),
                (SignInExpired, "Your sign-in has timed out"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<AttendanceListPage>(fault, words);
    }

    public sealed class Warden
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "Check this device’s connection"),
                (NetworkRefused, "Check this device’s connection"),
                (ActorsStopped, "Actors is out of service"),
                (DatabaseStopped, "Actors is out of service"),
                (SignInExpired, "Your sign-in has timed out"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<WardenPage>(fault, words);
    }

    public sealed class Scanner
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "No response"),
                (NetworkRefused, "Offline"),
                (ActorsStopped, "No response"),
                (DatabaseStopped, "No response"),
                (StorageFull, "This device’s storage is full"),
                (WrongDate, "This device’s clock is wrong"),
                (SignInExpired, "Ask the organiser for a new"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<ScannerPage>(fault, words);
    }

    public sealed class ScannerSearch
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "The server is not answering"),
                (NetworkRefused, "Typed codes need the server"),
                (ActorsStopped, "The server is not answering"),
                (DatabaseStopped, "The server is not answering"),
                (StorageFull, "This device’s storage is full"),
                (WrongDate, "This device’s clock is wrong"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<ScannerSearchPage>(fault, words);
    }

    /// <remarks>No scan is stored while the database is stopped, so the figures that the API has cached stay true.</remarks>
    public sealed class ScannerFigures
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "No response"),
                (NetworkRefused, "Offline"),
                (ActorsStopped, "No response"),
                (StorageFull, "This device’s storage is full"),
                (WrongDate, "This device’s clock is wrong"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<ScannerFiguresPage>(fault, words);
    }

    public sealed class PublicCheck
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "No answer yet"),
                (NetworkRefused, "The service cannot be reached"),
                (ActorsStopped, "The fault is on our side"),
                (DatabaseStopped, "The fault is on our side"),
                (WrongDate, "Not valid"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<PublicCheckPage>(fault, words);
    }

    public sealed class Meeting
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "No answer yet"),
                (NetworkRefused, "The service cannot be reached"),
                (ActorsStopped, "The fault is on our side"),
                (DatabaseStopped, "Waiting for the host"),
                (PartnerDown, "The video service is not responding"),
                (WrongDate, "Waiting for the host"),
                (SignInExpired, "This link is no longer valid"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<MeetingPage>(fault, words);
    }

    public sealed class Print
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "No answer yet"),
                (NetworkRefused, "The service cannot be reached"),
                (ActorsStopped, "The fault is on our side"),
                (DatabaseStopped, "The fault is on our side"),
                (PartnerDown, "The terminal has been offline since"),
                (StorageFull, "storage is full"),
                (WrongDate, "Valid until"),
                (SignInExpired, "Scan the code now shown on the terminal"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<UploadPage>(fault, words);
    }

    public sealed class Terminal
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "No answer yet"),
                (NetworkRefused, "The service cannot be reached"),
                (ActorsStopped, "The fault is on our side"),
                (DatabaseStopped, "The fault is on our side"),
                (StorageFull, "Collect your sheet"),
                (WrongDate, "PIN not found"),
                (SignInExpired, "Pairing code"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<TerminalPage>(fault, words);
    }

    public sealed class Notifications
    {
        public static TheoryData<Fault, string> Cells =>
            [
                (NetworkSilent, "No answer yet"),
                (NetworkRefused, "The service cannot be reached"),
                (ActorsStopped, "The fault is on our side"),
                (DatabaseStopped, "The fault is on our side"),
                (PartnerDown, "push service is not responding"),
                (StorageFull, "storage is full"),
                (WrongDate, "1 new notification"),
                (SignInExpired, "Open this page again from your portal"),
            ];

        [Theory, MemberData(nameof(Cells))]
        public Task Page_UnderFault_SaysSoAndRecovers(Fault fault, string words) =>
            CheckAsync<NotificationsPage>(fault, words);
    }

    /// <summary>The cells that every change waits for. All others run in <c>.ci/run --full</c>.</summary>
    [Trait("Category", "Gate")]
    public sealed class Gate
    {
        [Fact]
        public Task Warden_WithASilentNetwork_SaysSoAndRecovers() =>
            CheckAsync<WardenPage>(NetworkSilent, Warden.Cells);

        [Fact]
        public Task Live_WhileActorsIsStopped_SaysSoAndRecovers() => CheckAsync<LivePage>(ActorsStopped, Live.Cells);

        [Fact]
        public Task Scanner_WithAFullStorage_SaysSoAndRecovers() => CheckAsync<ScannerPage>(StorageFull, Scanner.Cells);

        [Fact]
        public Task Meeting_WhileBigBlueButtonIsDown_SaysSoAndRecovers() =>
            CheckAsync<MeetingPage>(PartnerDown, Meeting.Cells);
    }

    private static Task CheckAsync<TPage>(Fault fault, TheoryData<Fault, string> row)
        where TPage : PageUnderFault, new() =>
        CheckAsync<TPage>(fault, row.Single<TheoryDataRow<Fault, string>>(cell => cell.Data.Item1 == fault).Data.Item2);

    private static async Task CheckAsync<TPage>(Fault fault, string words)
        where TPage : PageUnderFault, new()
    {
        await using var page = new TPage();
        await page.CheckAsync(fault, words);
    }
}
