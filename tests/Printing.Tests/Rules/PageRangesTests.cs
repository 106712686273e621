namespace Actors.Printing.Tests.Rules;

public sealed class PageRangesTests
{
    private const int FuzzInputCount = 20_000;

    /// <summary>The cases that the web pages must pass too.</summary>
    private static readonly JsonNode s_cases = JsonNode.Parse(
        File.ReadAllText(Repository.PathOf("tests/page-ranges/cases.json"))
    )!;

    [Fact]
    public void Parse_ValidCases_ReturnsTheCanonicalFormAndCounts() => Assert.All(s_cases["valid"]!.AsArray(), valid =>
        {
            var expected = new PageRanges((string)valid!["canonical"]!, (long)valid["count"]!, (int)valid["highest"]!);
            Assert.Equal(expected, PageRanges.Parse((string)valid["text"]!));
            Assert.Equal(expected, PageRanges.Parse(expected.Text));
        });

    [Fact]
    public void Parse_InvalidCases_ReturnsNull() =>
        Assert.All(s_cases["invalid"]!.AsArray(), text => Assert.Null(PageRanges.Parse((string)text!)));

    [Fact]
    public void Parse_TooLong_ReturnsNull()
    {
        var maxLength = (int)s_cases["maxTextLength"]!;

        Assert.NotNull(PageRanges.Parse(new string('1', maxLength)));
        Assert.Null(PageRanges.Parse(new string('1', maxLength + 1)));
    }

    [Theory]
    [InlineData(10, "", 1, false, 10)]
    [InlineData(10, "", 1, true, 5)]
    [InlineData(11, "", 2, true, 12)]
    [InlineData(10, "1-5,3,2", 1, true, 4)]
    [InlineData(10, "1", 3, false, 3)]
    [InlineData(10, "1-2147483647", 10_000, false, 21_474_836_470_000)]
    public void SheetCount_MatchesPrintApi(int pages, string text, int copies, bool twoSided, long sheets) =>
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
        var words = input.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
        var neighbours = words.Zip(words.Skip(1));
        if (neighbours.Any(pair => char.IsAsciiDigit(pair.First[^1]) && char.IsAsciiDigit(pair.Second[0])))
        {
            return null;
        }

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
