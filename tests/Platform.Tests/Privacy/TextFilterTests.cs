using Actors.Privacy;

namespace Actors.Platform.Tests.Privacy;

public sealed class TextFilterTests
{
    private static readonly string[] s_pieces =
    [
        .. "Zoé Zoe\u0301 Müller Mueller Muller Strauß STRAUSS Œuvre Ååberg Aaberg Omar Tinguely Martin".Split(' '),
        .. "Jean-Pierre d’Arc d'Arc Ёлка елка Θεός theos أحمد احمد 王芳 𠮷田 ＡＢ ʼ ١٢٣ 123 AB-1234 -".Split(' '),
        .. "a@example.org A@Example.org a\\nb a\nb a\\u00e9b \"quoted\" \\ 😀 (x) a\u00A0b".Split(' '),
    ];

    [Theory]
    [InlineData("muller zoe", true)]
    [InlineData("Mueller", true)]
    [InlineData("zoemuller", true)]
    [InlineData("ZOE.M@example.org", true)]
    [InlineData("Zoé Roy", false)]
    [InlineData("Miller", false)]
    [InlineData("zoe.n@example.org", false)]
    [InlineData("Ёлка", false)]
    public void Passes_Record_OnlyIfItMayHaveEveryWord(string text, bool expected)
    {
        var record = new
        {
            First = "Zoé",
            Last = "Müller",
            Email = "zoe.m@example.org",
        };
        var filter = new PersonMatch(text).CreateFilter();

        Assert.Equal(expected, Passes(filter, ColumnTypes.ToJson(record)));
        Assert.Equal(expected, Passes(filter, JsonSerializer.Serialize(record)));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, false)]
    [InlineData(2, true)]
    [InlineData(64, true)]
    [InlineData(500, true)]
    public void ForAny_Addresses_PassesIfOneOfThemMayOccur(int count, bool expected)
    {
        var addresses = Enumerable.Range(0, count).Select(number => $"guest{number}@example.org");

        Assert.Equal(expected, Passes(MailAddresses.CreateFilter(addresses), "ticket-7>guest1@example.org"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Passes_RandomValuesThatMatch_IsTrueInEveryEncoding(int seed)
    {
        var random = new Random(seed);
        var matches = 0;
        for (var round = 0; round < 5_000; round++)
        {
            string[] values = [CreateText(random, 4), CreateText(random, 4)];
            var text = round % 2 == 0 ? CreateText(random, 1) : CutWords(string.Join(' ', values), random);
            var match = new PersonMatch(text);
            if (!match.IsMatch(values) && !match.IsMatch([string.Join(' ', values)]))
            {
                continue;
            }

            matches++;
            var record = new { First = values[0], Last = values[1] };
            string[] stored = [string.Join(' ', values), ColumnTypes.ToJson(record), JsonSerializer.Serialize(record)];
            var filter = match.CreateFilter();
            Assert.All(stored, row => Assert.True(Passes(filter, row), $"{text} in {row}"));
        }

        Assert.InRange(matches, 1_000, 5_000);
    }

    [Fact]
    public void Passes_MoreLettersThanBits_StillPassesAMatch()
    {
        var text = string.Join(' ', Enumerable.Repeat(s_pieces, 3).SelectMany(pieces => pieces));

        Assert.True(Passes(new PersonMatch(text).CreateFilter(), text));
    }

    private static bool Passes(TextFilter filter, string text) =>
        TextFilter.Passes(filter.Parameter, Encoding.UTF8.GetBytes(text));

    private static string CreateText(Random random, int maxPieces) =>
        string.Join(' ', random.GetItems(s_pieces, random.Next(maxPieces) + 1));

    /// <summary>Returns a part of a text, in which the words are sometimes joined.</summary>
    private static string CutWords(string text, Random random)
    {
        var runes = text.EnumerateRunes().ToList();
        var part = string.Concat(runes.Skip(random.Next(runes.Count)).Take(random.Next(1, 20)));
        return random.Next(2) == 0 ? part : part.Replace(" ", "", StringComparison.Ordinal);
    }
}
