namespace Actors.Permits.Tests.Rules;

/// <summary>Tests the translation of stored error and alert texts.</summary>
public sealed class StoredTextsTests
{
    [Theory]
    [InlineData("""["KintoRejected","302"]""", "Kinto rejected the request (302).")]
    [InlineData("No space left on device", "No space left on device")]
    [InlineData("""["FromALaterVersion"]""", """["FromALaterVersion"]""")]
    [InlineData("[\"not JSON", "[\"not JSON")]
    public void DescribeRunError_StoredText_IsTranslatedOrKept(string stored, string expected) =>
        Assert.Equal(expected, RunErrorTexts.Describe(stored).ToString());

    [Fact]
    public void DescribeAlert_InFrench_UsesAStraightApostropheLikeWorkInFrance() =>
        Assert.Equal(
            "durée d'instruction de dossier dépassée",
            Languages.Find("fr")!.Translate(AlertTexts.Describe(AlertCode.ReceivedTooLong))
        );
}
