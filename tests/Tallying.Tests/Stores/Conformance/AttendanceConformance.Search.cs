namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    private AttendeeFilter AtDesk => Everybody with { SearchedFields = new(ShownDetails.For(doors: null)) };

    [Fact]
    public async Task Search_WordInMoreAddressesThanAreCompared_StillFindsTheCompany()
    {
        await AddListedAsync([new("name", "Ada King")], new TextPair("email", "ada@orange.example"));
        await AddListedAsync([new("name", "Zoe Zimmer")], new("email", "zoe@orange.example"), new("company", "Orange"));
        var search = new VisibleFieldSearch(Storage.GetService<Tables>()) { MaxCandidates = 1 };

        Assert.Single(await search.FindAsync("expo", new("orange"), AtDesk.SearchedFields!, Cancellation));
    }

    /// <summary>Runs the cases in <c>tests/search/cases.json</c>, which the scanner page must pass too.</summary>
    [Fact]
    public async Task Search_SharedCases_MatchAlikeInMemoryInTheConsoleAndAtTheDesk()
    {
        var json = await File.ReadAllTextAsync(Repository.PathOf("tests/search/cases.json"), Cancellation);
        var cases = JsonNode.Parse(json)!["cases"].Deserialize<SearchCase[]>(JsonSerializerOptions.Web)!;
        foreach (var (name, company, finds, misses) in cases)
        {
            await AddListedAsync([new("name", name)], new TextPair("company", company ?? ""));
            foreach (var text in finds.Concat(misses ?? []))
            {
                var expected = finds.Contains(text);
                var inMemory = new NameQuery(text).Matches([name, company ?? ""]);
                var inConsole = (await SearchNamesAsync(text, Everybody)).Contains(name);
                var atDesk = (await SearchNamesAsync(text, AtDesk)).Contains(name);
                Assert.Equal((text, expected, expected, expected), (text, inMemory, inConsole, atDesk));
            }
        }
    }

    [Fact]
    public async Task Search_AtTheDoor_MatchesOnlyWhatTheCallerSees()
    {
        await AddListedAsync(
            [new("name", "Ute"), new("seat", "Balcony")],
            new("company", "Zephyr"),
            new("diet", "Halal")
        );
        var onReader = Everybody with { SearchedFields = new(ShownDetails.None, IncludesData: true) };

        Assert.Single(await SearchNamesAsync("zephyr halal", Everybody));
        Assert.Empty(await SearchNamesAsync("zephyr halal", AtDesk));
        Assert.Empty(await SearchNamesAsync("ute balcony", AtDesk));
        Assert.Single(await SearchNamesAsync("ute balcony", onReader));
        Assert.Empty(await SearchNamesAsync("ute zephyr", onReader));
    }

    [Fact]
    public async Task Search_AtTheDesk_ListsTheTypedSpellingFirstAndDetailsLast()
    {
        await AddListedAsync([new("name", "Ada")], new TextPair("company", "Noel Ltd"));
        await AddListedAsync([new("name", "Arnold")]);
        await AddListedAsync([new("name", "Noël")]);

        Assert.Equal(["Noël", "Arnold", "Ada"], await SearchNamesAsync("noel", AtDesk));
    }

    [Fact]
    public async Task Export_IsSortedBySurnameLikeTheList()
    {
        await AddListedAsync([new("name", "Tom Lang")]);
        await AddListedAsync([new("name", "Ute Großmüller")]);

        using var export = await Store.TakeSnapshotAsync("expo", Everybody, Cancellation);

        Assert.Equal(["Ute Großmüller", "Tom Lang"], export.Read(Cancellation).Select(attendee => attendee.Name));
    }

    private async Task AddListedAsync(ImmutableArray<TextPair> data, params ImmutableArray<TextPair> metadata)
    {
        var ticket = new CertificateInfo(Guid.NewGuid(), "expo", data, metadata, null, null, 1, Revoked: false, "AC1:");
        await Storage.GetService<CertificateStore>().SaveAsync(ticket, "ABCD1234");
        await UpdateIndexAsync(Index);
    }

    private async Task<List<string>> SearchNamesAsync(string text, AttendeeFilter filter)
    {
        var page = await Store.ListAsync("expo", new(text), filter, certificate: null, Cancellation);
        return [.. page.Items.Select(line => line.Name)];
    }

    private sealed record SearchCase(string Name, string? Company, string[] Finds, string[]? Misses);
}
