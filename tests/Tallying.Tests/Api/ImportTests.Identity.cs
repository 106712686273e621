namespace Actors.Tallying.Tests.Api;

// Later versions of a list that has no ticket numbers.
public sealed partial class ImportTests
{
    private const string StaffHeader = "Staff no;Name;Email;Ticket type\n";
    private const string Smiths = StaffHeader + "00102;John Smith;;Hall\n00103;John Smith;;Dinner";
    private const string Estate = "Name;Ticket type;Email\nAda King;Hall;\nBob Roy;Hall;\nCy Dane;Hall;\nJo Falk;Hall;";
    private const string Agency = "Name;Ticket type;Email\nEva Blanc;Yard;\nLuc Petit;Yard;\nJo Falk;Yard;";

    [Theory]
    [InlineData("jo@example.org", "")]
    [InlineData("", "jo@example.org")]
    public async Task SecondList_WithANamesake_AsksOnceAndKeepsThemApart(string first, string second)
    {
        await ImportAsync(Estate + first);
        Assert.Single(await ListOpenQuestionsAsync(Agency + second, "suggestions=true"));

        var summary = await ImportAsync(Agency + second, "answers=other-list:separate");

        Assert.StartsWith("3 new", summary, StringComparison.Ordinal);
        Assert.Equal("4 unchanged", await ImportAsync(Estate + first));
        Assert.Equal("3 unchanged", await ImportAsync(Agency + second));
    }

    [Fact]
    public async Task SecondList_WithANamesakeAndNoAddresses_NeverOverwritesSilently()
    {
        await ImportAsync(Estate);
        Assert.Single(await ListOpenQuestionsAsync(Agency, "suggestions=true"));

        Assert.Equal("2 new, 1 refused, line 4 ambiguous", await ImportAsync(Agency, "answers=other-list:separate"));
        Assert.Equal("4 unchanged", await ImportAsync(Estate));
        Assert.Equal("1 updated, 2 unchanged, line 4 found_by_name", await ImportAsync(Agency));
    }

    [Theory]
    [InlineData("Amadou DIALLO", "1 new, line 2 similar_name")]
    [InlineData("Amaodu Dialo", "1 new, line 2 similar_name")]
    [InlineData("Fatou Dialo", "1 new")]
    public async Task Reimport_WithoutAddresses_WarnsOfATypo(string name, string expected)
    {
        await ImportAsync("Name;Email\nAmadou DIALO;");

        Assert.Equal(expected, await ImportAsync($"Name;Email\n{name};"));
    }

    [Theory]
    [InlineData("00107;Thomas Green;tom@example.org;Hall")]
    [InlineData("107;Tom Hart;;Hall")]
    [InlineData("00107;Tom Green;green@example.org;Hall")]
    [InlineData(";Tom Green-Hart;tom@example.org;Hall")]
    public async Task Reimport_WithAChangedNameOrAddress_KeepsTheTicket(string row)
    {
        await ImportAsync(StaffHeader + "00107;Tom Green;tom@example.org;Hall", "keep=1");
        var ids = await ListTicketIdsAsync();

        Assert.StartsWith("1 updated", await ImportAsync(StaffHeader + row), StringComparison.Ordinal);

        Assert.Equal(ids, await ListTicketIdsAsync());
    }

    [Fact]
    public async Task Reimport_WithAPossibleRelative_AsksWithoutASuggestion()
    {
        const string Later = "Name;Email\nMary Green;green@example.org";
        await ImportAsync("Name;Email\nTom Green;green@example.org");

        Assert.Single(await ListOpenQuestionsAsync(Later, "suggestions=true"));
        Assert.Equal("1 new", await ImportAsync(Later, "answers=shared-addresses:separate"));
        Assert.Equal("1 unchanged", await ImportAsync(Later));
    }

    [Theory]
    [InlineData("")]
    [InlineData("keep=1")]
    [InlineData("columns=reference:1")]
    public async Task Reimport_NamesakesSwapTheirTypes_EachKeepsTheirTicket(string query)
    {
        await ImportAsync(Smiths, "keep=1");
        var before = (await ListAttendeesAsync()).ToDictionary(ticket => ticket.Id, ticket => ticket.Type);

        var summary = await ImportAsync(StaffHeader + "00103;John Smith;;Hall\n00102;John Smith;;Dinner", query);

        Assert.StartsWith("2 updated", summary, StringComparison.Ordinal);
        Assert.All(await ListAttendeesAsync(), ticket => Assert.NotEqual(before[ticket.Id], ticket.Type));
    }

    [Fact]
    public async Task Reimport_NamesakeWithAnUnknownNumber_Asks()
    {
        await ImportAsync(Smiths, "keep=1");

        var open = await ListOpenQuestionsAsync(
            Smiths.Replace("103", "109", StringComparison.Ordinal),
            "suggestions=true"
        );

        Assert.Equal("renumbered", (string?)Assert.Single(open)["id"]);
    }

    [Fact]
    public async Task Reimport_SeatGoesToAStranger_DoesNotPassOnTheTicket()
    {
        await ImportAsync("Name;Seat\nAda King;A1", "keep=2");

        Assert.Equal("1 new", await ImportAsync("Name;Seat\nBob Roy;A1", "keep=2"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Reimport_WithALowerQuantity_LeavesThatManyValidTickets(int quantity)
    {
        await ImportAsync("Name;Qty\nAda;3");

        await ImportAsync($"Name;Qty\nAda;{quantity}");

        Assert.Equal(quantity, (await ListAttendeesAsync()).Count(ticket => !ticket.Blocked));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Reimport_WithALowerQuantity_KeepsTheUsedTicket(int index)
    {
        await ImportAsync("Name;Qty\nAda;3");
        var used = (await ListAttendeesAsync())[index].Id;
        var checkIn = $"/api/campaigns/{_campaign.Slug}/certificates/{used}/check-in".ToUri();
        using var response = await _campaign.StaffClient.PostAsJsonAsync(checkIn, new { }, Cancellation);
        response.EnsureSuccessStatusCode();

        await ImportAsync("Name;Qty\nAda;1");
        await ImportAsync("Name;Qty\nAda;1");

        Assert.Equal(used, Assert.Single(await ListAttendeesAsync(), ticket => !ticket.Blocked).Id);
        Assert.Contains("still_blocked", await ImportAsync("Name;Qty\nAda;2"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("00107;Thomas Green;tom@example.org;Hall")]
    [InlineData("107;Tom Hart;;Hall")]
    [InlineData("00107;Tom Green;green@example.org;Hall")]
    public async Task Reimport_OfAChangedAndThenErasedAttendee_IsRefused(string row)
    {
        await ImportAsync(StaffHeader + "00107;Tom Green;tom@example.org;Hall", "keep=1");
        await ImportAsync(StaffHeader + row);
        var eraser = api.Services.GetRequiredService<CertificateEraser>();
        await eraser.EraseAsync(_campaign.Slug, Assert.Single(await ListTicketIdsAsync()), revoke: true, Cancellation);

        Assert.Contains("certificate_erased", await ImportAsync(StaffHeader + row), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reimport_WithAnotherOrNoType_SaysWhatTheTicketLosesOrKeeps()
    {
        string[] types = ["retiree"];
        await ImportAsync("Name;Ticket type\nAda;Retiree\nBob;Retiree");
        await api
            .Services.GetRequiredService<IGrainFactory>()
            .GetEntryRulesGrain(_campaign.Slug)
            .ChangeAsync(new EntryRulesChange(Zones: [new Zone("hamper", Types: types)]));

        Assert.Equal(
            "1 updated, 1 unchanged, line 2 access_lost, line 3 type_kept",
            await ImportAsync("Name;Ticket type\nAda;Dinner\nBob;")
        );
    }
}
