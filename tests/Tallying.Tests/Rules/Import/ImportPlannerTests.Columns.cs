namespace Actors.Tallying.Tests.Rules;

// How the values of a column are read.
public sealed partial class ImportPlannerTests
{
    [Theory]
    [InlineData("2036-03-30 24:00")]
    [InlineData("30.03.2036 24:00:00")]
    [InlineData("30/03/2036 à 24h")]
    public void Import_ValidUntil2400_IncludesTheWholeDay(string end)
    {
        Assert.Equal("2 new", Import($"Name;Valid until\nAda;{end}\nBob;2036-03-30", "dates=dayFirst"));

        Assert.Single(ListAttendees().DistinctBy(holder => holder.ValidityEnd));
    }

    [Theory]
    [InlineData("Name\nCurie, Marie\nTuring, Alan", "", "Alan Turing|Marie Curie")]
    [InlineData("Nom\nCurie;Marie\nTuring;Alan", "", "Alan Turing|Marie Curie")]
    [InlineData("Nom, Prénom\nCurie, Marie", "", "Marie Curie")]
    [InlineData("Name, Vorname;E-Mail\nvon Suttner, Bertha;b@example.org", "", "Bertha von Suttner")]
    [InlineData("Name\n\"Curie, Marie\"\nTuring, Alan\n\"ACME, Inc.\"", "", "ACME, Inc.|Alan Turing|Marie Curie")]
    [InlineData("García López, Ana\nTuring, Alan", "headerLine=0", "Alan Turing|Ana García López")]
    [InlineData("Name\nAda King\nBo Li, mayor\nCy Roy", "", "Ada King|Bo Li, mayor|Cy Roy")]
    [InlineData("Name\nCurie, Marie", "answers=name-order:asWritten", "Curie, Marie")]
    public void Import_NamesWithACommaInOneColumn_AreReadLikeMostOfThem(string file, string query, string names)
    {
        Assert.Empty(ListOpenQuestions(file, query));

        Import(file, query);

        Assert.Equal(names, string.Join('|', ListAttendees().Select(holder => holder.Name)));
    }

    [Fact]
    public void Reimport_OfNamesThatWereStoredWithTheirComma_CreatesNoSecondTicket()
    {
        const string Rows = "Name\nCurie, Marie\nTuring, Alan";
        Import(Rows, "answers=name-order:asWritten");

        Assert.Equal("2 unchanged", Import(Rows));
    }

    [Fact]
    public void Import_WithMoreTicketTypesThanAllowed_ImportsEveryRowAndWarns()
    {
        var rows = Enumerable.Range(1, EntryRules.MaxTypes + 1).Select(number => $"Guest {number},Seat {number}");

        var summary = Import(string.Join('\n', rows.Prepend("Name,Ticket type")));

        Assert.Equal("65 new, line 66 too_many_ticket_types", summary);
    }
}
