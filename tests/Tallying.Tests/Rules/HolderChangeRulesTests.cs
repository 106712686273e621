namespace Actors.Tallying.Tests.Rules;

public sealed class HolderChangeRulesTests
{
    private const string Same = "ADA@example.org";
    private const string Other = "bo@example.org";

    [Theory]
    [InlineData("Ada Veld", "VELD, Àda", Other, HolderChange.None)]
    [InlineData("Ada Veld", "Ada Velt", Same, HolderChange.None)]
    [InlineData("Ada Veld", "Adda Vled", Same, HolderChange.None)]
    [InlineData("Ada Veld", "Ada Marie Veld-Kern", Same, HolderChange.None)]
    [InlineData("Jon Mueller", "John Müller", Same, HolderChange.None)]
    [InlineData("", "Ada Veld", Same, HolderChange.None)]
    [InlineData("Ada Veld", "", "", HolderChange.None)]
    [InlineData("Ada Veld", "Ada Velt", "", HolderChange.LikelyCorrection)]
    [InlineData("Ada Veld", "Ada Velt", Other, HolderChange.LikelyCorrection)]
    [InlineData("Ada Veld", "Ada Kern", Same, HolderChange.LikelyCorrection)]
    [InlineData("Louis Roy", "Louise Roy", Same, HolderChange.LikelyCorrection)]
    [InlineData("ROY Mario", "ROY Maria", Same, HolderChange.LikelyCorrection)]
    [InlineData("Ada Veld", "Ida Veld", Same, HolderChange.LikelyTransfer)]
    [InlineData("Ada Veld", "Bo Veld", Other, HolderChange.LikelyTransfer)]
    [InlineData("Ada Veld", "Bo Kern", Same, HolderChange.LikelyTransfer)]
    [InlineData("Ada Veld", "Bo Kern", "", HolderChange.LikelyTransfer)]
    [InlineData("王大明", "王小明", Same, HolderChange.LikelyTransfer)]
    [InlineData("", "Bo Kern", Other, HolderChange.LikelyTransfer)]
    [InlineData("Ada Veld", "", Other, HolderChange.LikelyTransfer)]
    [InlineData("Ada Veld", "Bo Kern", Other, HolderChange.Transfer)]
    public void Classify_NewNameAndAddress_IsCertainOnlyIfBothAgree(
        string oldName,
        string newName,
        string newEmail,
        HolderChange expected
    ) => Assert.Equal(expected, HolderChangeRules.Classify(new(oldName, "ada@example.org"), new(newName, newEmail)));
}
