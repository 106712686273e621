using Actors.Api.Pdf;

namespace Actors.Platform.Tests.Pdf;

public sealed class BidiTests
{
    [Theory]
    [InlineData("", "")]
    [InlineData("Ada 2", "00000")]
    [InlineData("abc אבג def", "00001110000")]
    [InlineData("אבג abc דה", "1111222111")]
    [InlineData("אבג 12 דה", "111122111")]
    [InlineData("אב (ab) גד", "1111221111")]
    [InlineData("ab (אב) cd", "0000110000")]
    [InlineData("אב 1.5%", "1112222")]
    [InlineData("عب 1-2", "111212")]
    [InlineData("عب \u20681-2\u2069", "11112221")]
    [InlineData("\u2068ab!\u2069 אב", "12221111")]
    [InlineData("a \u2067b\u2069 1", "0002000")]
    [InlineData("א\u2066a\u2067ב", "11223")]
    [InlineData("a\u2069b", "000")]
    public void GetLevels_ForMixedDirections_FollowsTheUnicodeAlgorithm(string text, string levels) =>
        Assert.Equal(levels, string.Concat(Bidi.GetLevels([.. text.EnumerateRunes()])));

    [Theory]
    [InlineData("PDF אב \u20681\u2069", true)]
    [InlineData("\u20681\u2069–\u20682\u2069", true)]
    [InlineData("Issued to \u2068אב\u2069.", false)]
    [InlineData("+33 12", false)]
    public void IsRightToLeft_InARightToLeftDocument_IsTrueForTranslatedSentences(string text, bool expected) =>
        Assert.Equal(expected, Bidi.IsRightToLeft([.. text.EnumerateRunes()], isDocumentRightToLeft: true));

    [Fact]
    public void Reorder_WithLeftToRightTextInsideRightToLeftText_ReversesOnlyTheOuterText()
    {
        List<(char Name, int Level)> runs = [('a', 0), ('b', 1), ('c', 2), ('d', 2), ('e', 1), ('f', 0)];

        Bidi.Reorder(runs, run => run.Level);

        Assert.Equal("aecdbf", string.Concat(runs.Select(run => run.Name)));
    }
}
