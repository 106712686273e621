namespace Actors.Tallying.Tests.Rules;

// Later versions of a list that has no ticket numbers.
public sealed partial class ImportPlannerTests
{
    private const string StaffHeader = "Staff no;Name;Email;Ticket type\n";
    private const string Smiths = StaffHeader + "00102;John Smith;;Hall\n00103;John Smith;;Dinner";
    private const string Estate = "Name;Ticket type;Email\nAda King;Hall;\nBob Roy;Hall;\nCy Dane;Hall;\nJo Falk;Hall;";
    private const string Agency = "Name;Ticket type;Email\nEva Blanc;Yard;\nLuc Petit;Yard;\nJo Falk;Yard;";

    [Theory]
    [InlineData("jo@example.org", "")]
    [InlineData("", "jo@example.org")]
    public void SecondList_WithANamesake_AsksOnceAndKeepsThemApart(string first, string second)
    {
        Import(Estate + first);
        Assert.Single(ListOpenQuestions(Agency + second, "suggestions=true"));

        var summary = Import(Agency + second, "answers=other-list:separate");

        Assert.StartsWith("3 new", summary, StringComparison.Ordinal);
        Assert.Equal("4 unchanged", Import(Estate + first));
        Assert.Equal("3 unchanged", Import(Agency + second));
    }

    [Fact]
    public void SecondList_WithANamesakeAndNoAddresses_NeverOverwritesSilently()
    {
        Import(Estate);
        Assert.Single(ListOpenQuestions(Agency, "suggestions=true"));

        Assert.Equal("2 new, 1 refused, line 4 ambiguous", Import(Agency, "answers=other-list:separate"));
        Assert.Equal("4 unchanged", Import(Estate));
        Assert.Equal("1 updated, 2 unchanged, line 4 found_by_name", Import(Agency));
    }

    [Theory]
    [InlineData("Amadou DIALLO", "1 new, line 2 similar_name")]
    [InlineData("Amaodu Dialo", "1 new, line 2 similar_name")]
    [InlineData("Fatou Dialo", "1 new")]
    public void Reimport_WithoutAddresses_WarnsOfATypo(string name, string expected)
    {
        Import("Name;Email\nAmadou DIALO;");

        Assert.Equal(expected, Import($"Name;Email\n{name};", "answers=corrections:separate"));
    }

    [Theory]
    [InlineData("00107;Thomas Green;tom@example.org;Hall")]
    [InlineData("107;Tom Hart;;Hall")]
    [InlineData("00107;Tom Green;green@example.org;Hall")]
    [InlineData(";Tom Green-Hart;tom@example.org;Hall")]
    public void Reimport_WithAChangedNameOrAddress_KeepsTheTicket(string row)
    {
        Import(StaffHeader + "00107;Tom Green;tom@example.org;Hall", "keep=1");
        var ids = ListTicketIds();

        Assert.StartsWith("1 updated", Import(StaffHeader + row), StringComparison.Ordinal);

        Assert.Equal(ids, ListTicketIds());
    }

    [Fact]
    public void Reimport_WithAPossibleRelative_AsksWithoutASuggestion()
    {
        const string Later = "Name;Email\nMary Green;green@example.org";
        Import("Name;Email\nTom Green;green@example.org");

        Assert.Single(ListOpenQuestions(Later, "suggestions=true"));
        Assert.Equal("1 new", Import(Later, "answers=shared-addresses:separate"));
        Assert.Equal("1 unchanged", Import(Later));
    }

    [Theory]
    [InlineData("")]
    [InlineData("keep=1")]
    [InlineData("columns=reference:1")]
    public void Reimport_NamesakesSwapTheirTypes_EachKeepsTheirTicket(string query)
    {
        Import(Smiths, "keep=1");
        var before = ListAttendees().ToDictionary(ticket => ticket.Id, ticket => ticket.Type);

        var summary = Import(StaffHeader + "00103;John Smith;;Hall\n00102;John Smith;;Dinner", query);

        Assert.StartsWith("2 updated", summary, StringComparison.Ordinal);
        Assert.All(ListAttendees(), ticket => Assert.NotEqual(before[ticket.Id], ticket.Type));
    }

    [Fact]
    public void Reimport_NamesakeWithAnUnknownNumber_Asks()
    {
        Import(Smiths, "keep=1");

        var open = ListOpenQuestions(Smiths.Replace("103", "109", StringComparison.Ordinal), "suggestions=true");

        Assert.Equal("renumbered", Assert.Single(open).Id);
    }

    [Fact]
    public void Reimport_SeatGoesToAStranger_DoesNotPassOnTheTicket()
    {
        Import("Name;Seat\nAda King;A1", "keep=2");

        Assert.Equal("1 new", Import("Name;Seat\nBob Roy;A1", "keep=2"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void Reimport_WithALowerQuantity_LeavesThatManyValidTickets(int quantity)
    {
        Import("Name;Qty\nAda;3");

        Import($"Name;Qty\nAda;{quantity}");

        Assert.Equal(quantity, ListAttendees().Count(ticket => !ticket.Blocked));
    }

    [Fact]
    public void Reimport_WithAnotherOrNoType_SaysWhatTheTicketLosesOrKeeps()
    {
        string[] types = ["retiree"];
        Import("Name;Ticket type\nAda;Retiree\nBob;Retiree");
        _event.ChangeRules(new EntryRulesChange(Zones: [new Zone("hamper", Types: types)]));

        Assert.Equal("2 updated, line 2 access_lost, line 3 access_lost", Import("Name;Ticket type\nAda;Dinner\nBob;"));
    }
}
