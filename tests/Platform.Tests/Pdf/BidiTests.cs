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
    public void GetLevels_ForMixedDirections_FollowsTheUnicodeAlgorithm(string text, string levels) =>
        Assert.Equal(levels, string.Concat(Bidi.GetLevels([.. text.EnumerateRunes()])));

    [Fact]
    public void Reorder_WithLeftToRightTextInsideRightToLeftText_ReversesOnlyTheOuterText()
    {
        List<(char Name, int Level)> runs = [('a', 0), ('b', 1), ('c', 2), ('d', 2), ('e', 1), ('f', 0)];

        Bidi.Reorder(runs, run => run.Level);

        Assert.Equal("aecdbf", string.Concat(runs.Select(run => run.Name)));
    }
}
