namespace Actors.Permits.Tests.Rules;

/// <summary>Tests the permit data that the public can look up.</summary>
public sealed class PermitRulesTests
{
    private static readonly Dossier s_accepted = AlertRuleSamples.CreateDossier(DossierState.Closed) with
    {
        Number = 456_789,
        BirthDate = new DateOnly(1990, 12, 10),
        FirstName = "Jean Paul",
        LastName = "Ôé",
        Starts = new DateOnly(2026, 1, 15),
        Ends = new DateOnly(2026, 7, 14),
    };

    [Theory]
    [InlineData("Jean Paul", "*e** ****")]
    [InlineData("Ôé", "*é")]
    [InlineData("X", "*")]
    [InlineData("", "")]
    [InlineData("A B", "* *")]
    [InlineData("𝒜𝒷c", "*𝒷*")]
    public void Mask_HidesAllButTheSecondCharacterAndSpaces(string name, string masked) =>
        Assert.Equal(masked, PermitRules.MaskName(name));

    [Theory]
    [InlineData("2026-01-14", false)]
    [InlineData("2026-01-15", true)]
    [InlineData("2026-07-14", true)]
    [InlineData("2026-07-15", false)]
    public void Validity_IncludesTheFirstAndLastDay(string day, bool isValid) =>
        Assert.Equal(
            isValid,
            PermitRules
                .CreatePermit(s_accepted)!
                .IsValidOn(DateOnly.Parse(day, System.Globalization.CultureInfo.InvariantCulture))
        );

    [Fact]
    public void Validity_OfAnIntroductionDossier_IsUnlimited() =>
        Assert.True(
            PermitRules
                .CreatePermit(s_accepted with { IsIntroduction = true, Starts = null, Ends = null })!
                .IsValidOn(new DateOnly(2100, 1, 1))
        );

    [Fact]
    public void Permit_FromARefusedOrIncompleteDossier_IsNull()
    {
        Assert.Null(PermitRules.CreatePermit(s_accepted with { State = DossierState.Refused }));
        Assert.Null(PermitRules.CreatePermit(s_accepted with { BirthDate = null }));
        Assert.Null(PermitRules.CreatePermit(s_accepted with { Number = null }));
        Assert.Null(PermitRules.CreatePermit(s_accepted with { Ends = null }));
        Assert.Null(PermitRules.CreatePermit(s_accepted with { Ends = new DateOnly(2026, 1, 14) }));
    }
}
