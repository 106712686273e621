using System.Buffers.Text;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Runs the cases in <c>tests/snapshot/cases.json</c>, which the scanner page must pass too.</summary>
public sealed class SnapshotCaseTests
{
    private static readonly JsonNode s_cases = JsonNode.Parse(
        File.ReadAllText(Repository.PathOf("tests/snapshot/cases.json"))
    )!;

    private static CertificateSecret Secret => new([.. Base64Url.DecodeFromChars((string)s_cases["secret"]!)]);

    [Fact]
    public void SearchWords_OfEachCase_AreWhatThePageExpects() =>
        Assert.All(GetCases("words"), item =>
            Assert.Equal((string?)item["sent"], SearchWords.From([new("name", (string)item["text"]!)]))
        );

    [Fact]
    public void SearchWords_OfSeveralFields_AreSeparateAndOmitTheKeys() =>
        Assert.Equal(" ada vip", SearchWords.From([new("name", "Ada"), new("seat", ""), new("category", "VIP")]));

    [Theory]
    [InlineData(299, "bc")]
    [InlineData(298, " b")]
    [InlineData(298, "𠮷")]
    public void SearchWords_TooLong_EndWithAWholeLetter(int length, string rest)
    {
        var start = new string('a', length);

        Assert.Equal($" {start}", SearchWords.From([new("name", start + rest)]));
    }

    [Fact]
    public void GetNumber_OfEachCase_EqualsThatOfThePage() =>
        Assert.All(GetCases("pages"), item =>
            Assert.Equal(
                (int)item["page"]!,
                SnapshotPages.GetNumber(Guid.Parse((string)item["uuid"]!), (int)item["pages"]!)
            )
        );

    [Theory]
    [InlineData(0, 1)]
    [InlineData(256, 1)]
    [InlineData(257, 2)]
    [InlineData(100_000, 512)]
    public void GetCount_ForAnyNumberOfTickets_IsAPowerOfTwo(int tickets, int pages) =>
        Assert.Equal(pages, SnapshotPages.GetCount(tickets));

    [Fact]
    public void Hashes_OfEachCase_EqualThoseOfThePage()
    {
        Assert.Equal((string?)s_cases["lookupKey"], Base64Url.EncodeToString(Secret.GetLookupKey()));
        Assert.All(GetCases("barcodes"), item =>
            Assert.Equal((string?)item["hash"], Secret.HashBarcode((string)item["text"]!).Value)
        );
    }

    private static List<JsonNode> GetCases(string name) => [.. s_cases[name]!.AsArray().Select(item => item!)];
}
