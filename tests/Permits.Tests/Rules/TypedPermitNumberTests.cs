namespace Actors.Permits.Tests.Rules;

public sealed class TypedPermitNumberTests
{
    [Theory]
    [InlineData("500002", "9407-500002|9407500002|n° 500 002|no. 500002|manual_500002|00500002|50-00-02")]
    [InlineData("42", "000042|n° 42|no. 000042")]
    [InlineData("AOT-2026-3", "aot20263|N° AOT/2026/3|AOT-202-63")]
    public void GuessTarget_OfEverySpelling_IsTheSame(string number, string spellings) =>
        Assert.All(spellings.Split('|'), text => Assert.Equal(GetTarget(number), GetTarget(text)));

    [Fact]
    public void GuessTarget_OfNeighbouringNumbers_Differs() =>
        Assert.NotEqual(GetTarget("9407-500002"), GetTarget("9407-500003"));

    [Theory]
    [InlineData("manual_500002", 500_002L)]
    [InlineData("000042", 42L)]
    [InlineData("NR 123", null)]
    [InlineData("99999999999999999999999", null)]
    public void Number_IgnoresALabelOnlyBeforeAFullNumber(string text, long? number) =>
        Assert.Equal(number, TypedPermitNumber.Parse(text)!.Number);

    private static string GetTarget(string text) => TypedPermitNumber.Parse(text)!.GuessTarget;
}
