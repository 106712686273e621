namespace Actors.Permits.Tests.Rules;

/// <summary>Tests that the rules and emails of work permits leave the applicants of other procedures alone.</summary>
public sealed class OtherProcedureTests
{
    private const string EndLabel = "Fin de la concession";

    private static readonly DateTimeOffset s_now = new(2026, 1, 6, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateOnly s_starts = new(2026, 2, 1);

    private static readonly DossierMapping s_terraces = DossierMapping.Default with
    {
        Ends = new(FieldSection.Annotations, EndLabel),
    };

    [Fact]
    public void TwoYears_RaiseAnAlertOnlyForAWorkPermit()
    {
        var ends = s_starts.AddYears(2);

        Assert.Empty(Open(CreateTerrace(ends), s_terraces));
        var alert = Assert.Single(Open(new SampleDossier().WithDates(s_starts, ends), DossierMapping.Default));
        Assert.Equal((AlertCode.TooLong, AlertMail.ToSend), (alert.Code, alert.Mail));
    }

    [Theory]
    [InlineData(false, AlertMail.None)]
    [InlineData(true, AlertMail.ToSend)]
    public void MissingLastDay_IsEmailedOnlyIfStaffAskForIt(bool emailsApplicants, AlertMail expected)
    {
        var mapping = s_terraces with { EmailsApplicants = emailsApplicants };

        var alert = Assert.Single(Open(CreateTerrace(ends: null), mapping));

        Assert.Equal((AlertCode.EndMissing, expected), (alert.Code, alert.Mail));
        Assert.Equal(emailsApplicants, mapping.MayEmail(AlertCode.EndMissing));
        Assert.False(mapping.MayEmail(AlertCode.TooLong));
    }

    [Fact]
    public void Dossier_SentBeforeItsFieldsWereChosen_IsNotTakenForAFaultyWorkPermit()
    {
        var alert = Assert.Single(Open(CreateTerrace(s_starts.AddYears(2)), DossierMapping.Default));

        Assert.Equal((AlertCode.EndMissing, AlertMail.None), (alert.Code, alert.Mail));
    }

    [Fact]
    public void PendingEmail_OfAHandledAlert_IsNotSent()
    {
        var alert = Assert.Single(Open(new SampleDossier().WithDates(s_starts, ends: null), DossierMapping.Default));
        var change = new ChangeAlert(alert.Code, "Ann", IsHandled: true, Comment: null, SnoozedUntil: null);

        Assert.Equal(AlertMail.Blocked, AlertLifecycle.ApplyChange(alert, change, s_now).Mail);
    }

    private static SampleDossier CreateTerrace(DateOnly? ends)
    {
        var dossier = new SampleDossier().WithDates(s_starts, ends);
        dossier.Json["ds_data"]!["champs_private"]![1]!["type_de_champ"]!["libelle"] = EndLabel;
        return dossier;
    }

    private static ImmutableArray<PermitAlert> Open(SampleDossier sample, DossierMapping mapping)
    {
        var reader = new DossierReader(Options.Create(new PermitOptions()), Options.Create(new PublicOptions()));
        var dossier = reader.Read(JsonElement.Parse(sample.ToString()), mapping).Record!;
        return AlertLifecycle.Update([], dossier, [.. DossierKind.CheckDates(dossier)], s_now);
    }
}
