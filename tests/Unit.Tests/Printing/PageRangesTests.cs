namespace Actors.Unit.Tests.Printing;

public sealed class PageRangesTests
{
    private const int FuzzInputCount = 200_000;

    [Theory]
    [InlineData("", 0, 0, "")]
    [InlineData(" \t\n", 0, 0, "")]
    [InlineData("7", 1, 7, "7")]
    [InlineData("9-10", 2, 10, "9-10")]
    [InlineData("1-5,3,2", 7, 5, "1-5,3,2")]
    [InlineData(" 2 - 5 , 7 ", 5, 7, "2-5,7")]
    [InlineData("10-13,16,18,20,21,24,25,27,28,30", 13, 30, "10-13,16,18,20,21,24,25,27,28,30")]
    [InlineData("5,5,5", 3, 5, "5,5,5")]
    [InlineData("007", 1, 7, "007")]
    [InlineData("1-1000000000", 1_000_000_000, 1_000_000_000, "1-1000000000")]
    [InlineData("99999999999999999999", 1, int.MaxValue, "99999999999999999999")]
    public void Parse_ValidRanges_CountsThePages(string text, long count, int last, string normalized)
    {
        var ranges = PageRanges.Parse(text);

        Assert.NotNull(ranges);
        Assert.Equal((count, last, normalized), (ranges.SelectedPageCount, ranges.HighestPage, ranges.Text));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("00")]
    [InlineData("0-3")]
    [InlineData("1-2-3")]
    [InlineData("5-2")]
    [InlineData("-2")]
    [InlineData("2-")]
    [InlineData(",")]
    [InlineData("1,")]
    [InlineData(",1")]
    [InlineData("1,,2")]
    [InlineData("a")]
    [InlineData("1;2")]
    [InlineData("+1")]
    [InlineData("1.0")]
    [InlineData("١")]
    public void Parse_InvalidText_ReturnsNull(string text) => Assert.Null(PageRanges.Parse(text));

    [Fact]
    public void Parse_TooLong_ReturnsNull()
    {
        Assert.NotNull(PageRanges.Parse(new string('1', PageRanges.MaxTextLength)));
        Assert.Null(PageRanges.Parse(new string('1', PageRanges.MaxTextLength + 1)));
    }

    [Theory]
    [InlineData(10, "", 1, false, 10)]
    [InlineData(10, "", 1, true, 5)]
    [InlineData(11, "", 2, true, 12)]
    [InlineData(10, "1-5,3,2", 1, true, 4)]
    [InlineData(10, "1", 3, false, 3)]
    [InlineData(10, "1-2147483647", 10_000, false, 21_474_836_470_000)]
    public void SheetCount_MatchesTheLegacyApi(int pages, string text, int copies, bool twoSided, long sheets) =>
        Assert.Equal(sheets, PageRanges.CountSheets(pages, new PrintOptions(text, copies, twoSided)));

    [Fact]
    public void Parse_RandomInputs_MatchTheReferenceImplementation()
    {
        const string Alphabet = "0123456789,,--  1\tx";
        var random = new Random(4);
        Span<char> text = stackalloc char[14];
        var accepted = 0;
        for (var i = 0; i < FuzzInputCount; i++)
        {
            var length = random.Next(text.Length + 1);
            for (var j = 0; j < length; j++)
            {
                text[j] = Alphabet[random.Next(Alphabet.Length)];
            }

            var input = new string(text[..length]);
            var expected = ParseNaively(input);
            var ranges = PageRanges.Parse(input);
            Assert.True((expected is null) == (ranges is null), input);
            if (ranges is not null)
            {
                accepted++;
                Assert.True((ranges.SelectedPageCount, ranges.HighestPage) == expected, input);
            }
        }

        Assert.InRange(accepted, FuzzInputCount / 20, FuzzInputCount);
    }

    // A naive reference implementation of the parser.
    private static (long Count, int Last)? ParseNaively(string input)
    {
        var text = string.Concat(input.Where(character => !char.IsWhiteSpace(character)));
        if (text.Length == 0)
        {
            return (0, 0);
        }

        var (count, last) = (0L, 0L);
        foreach (var part in text.Split(','))
        {
            var ends = part.Split('-');
            if (
                ends.Length > 2
                || ends.Any(end => end.Length == 0 || !end.All(char.IsAsciiDigit) || end.All(digit => digit == '0'))
            )
            {
                return null;
            }

            var from = ParseClamped(ends[0]);
            var to = ParseClamped(ends[^1]);
            if (from > to)
            {
                return null;
            }

            count += to - from + 1;
            last = Math.Max(last, to);
        }

        return (count, (int)last);

        static long ParseClamped(string digits) =>
            System.Numerics.BigInteger.Parse(digits, null) > int.MaxValue ? int.MaxValue : long.Parse(digits, null);
    }
}
