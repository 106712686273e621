namespace Actors.ApiKit;

/// <summary>Reads the parts of a result that must have been confirmed.</summary>
internal static class ScanResults
{
    public static ScanEffect GetEffect(this ScanResult result) => Assert.NotNull(result.Summary).Effect;

    public static ScanAnswer? GetAnswer(this ScanResult result) => Assert.NotNull(result.Summary).Answer;
}
