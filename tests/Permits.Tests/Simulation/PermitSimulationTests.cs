using System.Reflection;
using Actors.Api.Permits;
using Actors.ApiKit.Simulation;

namespace Actors.Permits.Tests.Simulation;

public sealed class PermitSimulationTests : SimulationTests
{
    protected override Type SetupType => typeof(PermitOffice);

    protected override Type YearWorldType => typeof(PermitYear);

    protected override Assembly ApiAssembly => typeof(PermitsApiModule).Assembly;

    protected override Dictionary<string, string[]> OperationsWithoutStep =>
        new()
        {
            ["The simulated office gets its dossiers through the API. DemarcheTests covers a connected source."] =
            [
                "PUT /api/permits/source",
                "POST /api/permits/source/test",
                "POST /api/permits/source/earlier-dossiers/purge",
                "POST /api/permits/source/earlier-dossiers/keep",
                "DossierSourceService.DisconnectSourceAsync",
            ],
            ["work-in-france's names for running a job, which has a step."] =
            [
                "POST /api/20190501/alerts/sync-all",
                "POST /api/20190501/monthly-reports/sync-all",
            ],
            ["They change no permit or dossier. The simulated office has its recipient in the configuration."] =
            [
                "ReportMailService.SaveRecipientsAsync",
                "ReportMailService.SendTestAsync",
            ],
            ["It changes no permit. HolderMailTests covers its queue."] = ["POST /api/permits/{id}/email"],
            ["It resets the alerts on purpose, so they are opened and emailed again."] =
            [
                "DELETE /api/alerts",
                "DELETE /api/20190501/alerts",
            ],
            ["It removes a column of every permit, which each later form and file would have to follow."] =
            [
                "DELETE /api/permits/details/{id}",
            ],
            ["A change of a kind changes no permit. PermitKindTests covers it."] =
            [
                "PUT /api/permits/kinds/{id}",
                "DELETE /api/permits/kinds/{id}",
            ],
            ["The morning email changes no dossier, alert or permit. InstructorMailsTests covers its queue."] =
            [
                "InstructorMailService.SwitchInstructorMailsAsync",
            ],
        };

    [Fact]
    public Task QrCode_OfAnExpiredPermit_CannotBeExtendedOrTransferredAtTheEvent() =>
        ReplayAsync(
            """
            PermitOffice(MidJune, HasPermits: true)
            IssueCode(Ada)
            Correct(Ada, Past, Usual)
            OverrideCode(Ada, Renew)
            OverrideCode(Ada, ChangeValidity)
            OverrideCode(Ada, Transfer)
            ScanCode(Ada)
            """
        );

    [Theory]
    [InlineData("RemoveTerm(Ada)")]
    [InlineData("RemoveTerm(Ada, First: true)")]
    [InlineData("RemoveTerm(Ada, First: true)\nRenew(Ada)\nRemoveTerm(Ada, First: true)")]
    public Task Restore_AfterATermWasRemoved_DoesNotBringItBack(string steps) =>
        ReplayAsync(
            $"""
            PermitOffice(MidJune, HasPermits: true, SendsReminders: true)
            IssueCode(Ada)
            Renew(Ada)
            BackUp()
            {steps}
            Restore()
            Wait(ADay)
            """
        );

    [Theory]
    [InlineData("Handle")]
    [InlineData("Snooze")]
    public Task Alert_PutAside_IsToDoAgainOnlyAfterAMessage(string action) =>
        ReplayAsync(
            $"""
            PermitOffice(MidJune)
            SendDossier(AcceptedWithoutEnd, Current)
            ChangeAlert(Comment)
            ChangeAlert({action})
            SendSameDossier()
            WriteMessage()
            """
        );

    [Fact]
    public Task ReportedMonth_WhoseDossierIsDecidedAgainAndErased_IsCorrectedAndThenKept() =>
        ReplayAsync(
            """
            PermitOffice(EndOfMonth, HasPermits: true)
            SendDossier(Accepted, Long)
            Renew(Ada)
            Wait(ADay)
            Wait(ADay)
            Wait(ADay)
            SendDossier(Refused, Long)
            Wait(ADay)
            Erase(Ada)
            """
        );

    [Fact]
    public Task Restore_AfterASheetWasReplaced_DoesNotBringItBack() =>
        ReplayAsync(
            """
            PermitOffice(MidJune, HasPermits: true)
            IssueCode(Ada)
            BackUp()
            ReplaceSheet(Ada)
            ScanCode(Ada)
            ReplaceSheet(Bob)
            Restore()
            Correct(Ada, Long, Usual)
            """
        );

    [Fact]
    public Task Check_BeforeAndBetweenTerms_AgreesWithTheList() =>
        ReplayAsync(
            """
            PermitOffice(MidJune, HasPermits: true)
            Correct(Ada, AfterGap, Usual)
            Correct(Bob, EndsToday, Usual)
            Renew(Bob, AfterGap: true)
            Wait(ADay)
            Withdraw(Ada)
            Wait(ADay)
            """
        );

    [Fact]
    public Task Restore_LosesAWithdrawnPermit_LetsItBeImportedAnew() =>
        ReplayAsync(
            """
            PermitOffice(MidJune)
            BackUp()
            Enter(Ada, Current)
            Withdraw(Ada)
            Restore()
            Import(Ada, Current, Usual)
            """
        );
}
