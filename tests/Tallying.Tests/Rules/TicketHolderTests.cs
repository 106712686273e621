namespace Actors.Tallying.Tests.Rules;

/// <summary>Runs the cases in <c>tests/holder/cases.json</c>, which the scanner page must pass too.</summary>
public sealed class TicketHolderTests
{
    private static readonly JsonNode s_table = JsonNode.Parse(
        File.ReadAllText(Repository.PathOf("tests/holder/cases.json"))
    )!;

    public static TheoryData<string> Cases => [.. s_table["cases"]!.AsArray().Select(one => (string)one!["about"]!)];

    [Theory]
    [MemberData(nameof(Cases))]
    public void Read_SharedCase_ReturnsItsHolder(string about)
    {
        var (found, data, metadata) = Find(about);
        var name = new PersonName(Get("given"), Get("surname"), Get("name"));
        var expected = new TicketHolder(name, Get("email"), Get("company"), Get("latinName"));

        var reversed = TicketHolder.Read([.. data.Reverse()], [.. metadata.Reverse()]);

        Assert.Equal(expected, TicketHolder.Read(data, metadata));
        Assert.Equal(found["isOrdered"] is null, expected == reversed);

        string Get(string property) => (string?)found[property] ?? "";
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void Write_OverASharedCase_IsReadBack(string about)
    {
        var (_, data, metadata) = Find(about);
        TicketHolder[] holders =
        [
            new(new PersonName("Cy", "de Vries", "Cy de Vries"), "cy@example.org", "Civic Lab", "Cy"),
            new(PersonName.FromFull("Madonna"), "", "", ""),
        ];

        Assert.All(holders, next =>
        {
            var written = TicketHolder.Write(data, metadata, next.Name, next.Email, next.Company, next.LatinName);
            Assert.Equal(next, TicketHolder.Read(written.Data, written.Metadata));
        });
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void Write_SameNameAndAnotherAddress_KeepsTheQrCode(string about)
    {
        var (_, data, metadata) = Find(about);
        var old = TicketHolder.Read(data, metadata);

        var written = TicketHolder.Write(data, metadata, old.Name, "cy@example.org");

        Assert.Equal(data.ToList(), written.Data.ToList());
        Assert.DoesNotContain(written.Metadata, pair => pair.Value.Trim() == old.Email);
    }

    [Fact]
    public void Keys_OfNames_AreThoseOfTheScanner()
    {
        var keys = HolderKeys
            .All.Where(list => list.Field is not (HolderField.Email or HolderField.Company or HolderField.LatinName))
            .ToDictionary(list => $"{list.Field}", list => list.Keys);

        Assert.Equal(s_table["nameKeys"].Deserialize<Dictionary<string, string>>(), keys);
    }

    private static (JsonNode Case, ImmutableArray<TextPair> Data, ImmutableArray<TextPair> Metadata) Find(string about)
    {
        var found = s_table["cases"]!.AsArray().Single(one => (string?)one!["about"] == about)!;
        return (found, ToPairs(found["data"]), ToPairs(found["metadata"]));
    }

    private static ImmutableArray<TextPair> ToPairs(JsonNode? pairs) =>
        pairs is null ? [] : [.. pairs.AsObject().Select(pair => new TextPair(pair.Key, (string)pair.Value!))];
}
