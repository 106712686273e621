namespace Actors.Permits.Tests.Grains;

/// <summary>Tests what a message from the applicant does to the alerts that staff have put aside.</summary>
public sealed class AlertResumeTests(SharedCluster cluster) : IClassFixture<SharedCluster>
{
    private const AlertCode Unanswered = AlertCode.MessageAfterRefusal;

    [Theory]
    [InlineData("closed", AlertCode.MessageAfterAcceptance)]
    [InlineData("closed", AlertCode.EndMissing)]
    [InlineData("refused", AlertCode.MessageAfterRefusal)]
    [InlineData("without_continuation", AlertCode.MessageAfterFiling)]
    [InlineData("received", AlertCode.ReceivedTooLong)]
    [InlineData("initiated", AlertCode.InitiatedTooLong)]
    public async Task Message_WrittenBeforeHandlingButFetchedAfterIt_MakesTheAlertToDoAgain(
        string state,
        AlertCode code
    )
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier()
            .WithState(state, world.Now.AddDays(-30))
            .WithDates(new(2026, 1, 1), ends: null)
            .WithMessage(world.Now.AddDays(-20));
        await world.SaveDossierAsync(dossier);
        var handled = await PutAsideAsync(world, dossier, code, isHandled: true);

        await world.SaveDossierAsync(dossier.WithMessage(world.Now.AddMinutes(-5)));

        var alert = await world.GetAlertAsync(dossier, code);
        Assert.Equal((null, null, null), (alert.HandledAt, alert.HandledBy, alert.SnoozedUntil));
        Assert.Equal(("Called", handled.OpenedAt, handled.Mail), (alert.Comment, alert.OpenedAt, alert.Mail));
    }

    [Fact]
    public async Task Dossier_ReadAgainOrChangedWithoutAMessage_KeepsItsAlertHandled()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = CreateRefused(world).WithMessage(world.Now.AddDays(-20));
        await world.SaveDossierAsync(dossier);
        var handled = await PutAsideAsync(world, dossier, Unanswered, isHandled: true);

        await world.SaveDossierAsync(dossier);
        await world.GetDossierGrain(dossier).EvaluateAlertsAsync();
        await world.SaveDossierAsync(dossier.WithInstructors("other@dreets.gouv.fr"));
        await world.SaveDossierAsync(dossier.WithMessage(world.Now, "contact@demarches-simplifiees.fr"));

        Assert.Equal(handled, await world.GetAlertAsync(dossier, Unanswered));
    }

    [Fact]
    public async Task KnownMessage_AttributedToTheApplicantOnAnotherReading_IsNotNew()
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = new SampleDossier()
            .WithDates(new(2026, 1, 1), ends: null)
            .WithInstructors("temp@example.net")
            .WithMessage(world.Now.AddDays(-1), "temp@example.net");
        await world.SaveDossierAsync(dossier);
        var handled = await PutAsideAsync(world, dossier, AlertCode.EndMissing, isHandled: true);

        await world.SaveDossierAsync(dossier.WithInstructors());

        Assert.Equal(handled, await world.GetAlertAsync(dossier, AlertCode.EndMissing));
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 20)]
    public async Task Age_AfterFurtherMessages_IsThatOfTheFirstUnhandledOne(bool isHandled, int expectedDays)
    {
        await using var world = await cluster.CreateWorldAsync();
        var dossier = CreateRefused(world).WithMessage(world.Now.AddDays(-40)).WithMessage(world.Now.AddDays(-20));
        await world.SaveDossierAsync(dossier);
        await PutAsideAsync(world, dossier, Unanswered, isHandled);

        await world.SaveDossierAsync(dossier.WithMessage(world.Now.AddDays(-2)));
        await world.SaveDossierAsync(dossier.WithMessage(world.Now.AddDays(-1)));

        var alert = await world.GetAlertAsync(dossier, Unanswered);
        Assert.Equal(expectedDays, (world.Now - alert.WaitingSince)?.Days);
        Assert.Null(alert.SnoozedUntil);
    }

    private static SampleDossier CreateRefused(PermitWorld world) =>
        new SampleDossier().WithState("refused", world.Now.AddDays(-30));

    private static async Task<PermitAlert> PutAsideAsync(
        PermitWorld world,
        SampleDossier dossier,
        AlertCode code,
        bool isHandled
    )
    {
        var change = new ChangeAlert(code, "ada", isHandled, "Called", world.Now.AddDays(7));
        return Assert.IsType<PermitAlert>(await world.GetDossierGrain(dossier).ChangeAlertAsync(change));
    }
}
