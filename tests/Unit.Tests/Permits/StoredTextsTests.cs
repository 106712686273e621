namespace Actors.Unit.Tests.Permits;

/// <summary>
/// Tests the translation of stored error and alert texts. They are stored as codes, or as French sentences if version
/// 0.1.0 wrote them.
/// </summary>
public sealed class StoredTextsTests
{
    [Theory]
    [InlineData("""["KintoRejected","302"]""", "Kinto rejected the request (302).")]
    [InlineData("Kinto refuse la demande (302).", "Kinto rejected the request (302).")]
    [InlineData("Kinto ne répond pas ; la tâche réessaiera.", "Kinto is not responding. The job will be retried.")]
    [InlineData("No space left on device", "No space left on device")]
    [InlineData("""["FromALaterVersion"]""", """["FromALaterVersion"]""")]
    [InlineData("[\"not JSON", "[\"not JSON")]
    public void DescribeRunError_StoredText_IsTranslatedOrKept(string stored, string expected) =>
        Assert.Equal(expected, RunErrorTexts.Describe(stored).ToString());

    [Theory]
    [InlineData("les dates de l'APT ont été corrigées", "the permit dates were corrected")]
    [InlineData("autre chose", "autre chose")]
    [InlineData(null, null)]
    public void DescribeCloseReason_StoredByTheFirstRelease_IsTranslatedOrKept(string? stored, string? expected)
    {
        var alert = PermitExamples.CreateAlert() with { ClosedBecause = stored };

        Assert.Equal(expected, AlertTexts.DescribeCloseReason(alert)?.ToString());
    }

    [Fact]
    public void DescribeAlert_InFrench_UsesAStraightApostropheLikeWorkInFrance() =>
        Assert.Equal(
            "durée d'instruction de dossier dépassée",
            Languages.Find("fr")!.Translate(AlertTexts.Describe(AlertCode.ReceivedTooLong))
        );
}
