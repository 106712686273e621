namespace Actors.Tallying.Tests.Rules;

public sealed class ShownDetailsTests
{
    [Theory]
    [InlineData(null, null, "company")]
    [InlineData(null, false, "")]
    [InlineData("diet", null, "")]
    [InlineData("diet company", null, "company")]
    [InlineData("diet email reference", true, "diet")]
    public void For_ACampaign_HasOnlyWhatWasShared(string? readable, bool? shares, string expected) =>
        Assert.Equal(expected, Describe(CreateSettings(readable, shares)));

    [Theory]
    [InlineData(null, null, "")]
    [InlineData("bus diet", true, "bus")]
    public void KeepHidden_AfterARestore_ShowsOnlyWhatBothSettingsShow(string? readable, bool? shares, string expected)
    {
        var later = CreateSettings("bus seat", shares: true);

        Assert.Equal(expected, Describe(ShownDetails.KeepHidden(CreateSettings(readable, shares), later)));
    }

    [Fact]
    public void SelectFrom_AnAddressUnderAnotherKey_LeavesItOut() =>
        Assert.Empty(new ShownDetails(["Courriel"]).SelectFrom([new("Courriel", "ute@example.org")]));

    private static DoorSettings CreateSettings(string? readable, bool? shares) =>
        new(Gates: null, readable?.Split(' '), OfflineRoster: null, SharesMetadata: shares);

    private static string Describe(DoorSettings doors) => string.Join(' ', ShownDetails.For(doors).Keys);
}
