using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

public sealed class SkippedRowTests
{
    private readonly SimulatedEvent _event = new();

    [Fact]
    public void Filter_LeavesOutATicketHolder_WarnsAndOffersTheTicketForRevoking()
    {
        _event.Apply(_event.Plan(Read("Anne Roy;North", "Bob King;North")));
        var table = Read("Anne Roy;south", "Bob King;North", "Cy Lund;South") with { LeftOut = new(2, ["South"]) };

        var plan = _event.Plan(table);

        Assert.Equal(
            ["row_left_out ticket_stays_valid", "", "row_left_out"],
            plan.Rows.Select(row => string.Join(' ', row.Result.Warnings.Select(warning => warning.Code)))
        );
        Assert.Equal("Anne Roy", Assert.Single(plan.Missing!).Name);
    }

    [Fact]
    public void Filter_IsRememberedInAnyCase()
    {
        var table = Read("Anne Roy;south", "Cy Lund;South") with { LeftOut = new(2, ["South"]) };
        var next = Read("Bob King;SOUTH");

        var filter = RememberedFilter.Create(table, previous: null)!.ToFilter(next, column: 2)!;

        Assert.True(filter.Matches(next.Rows[0]));
    }

    [Fact]
    public void RepeatedRow_WithoutAnAddress_MentionsOnlyTheName()
    {
        var plan = _event.Plan(Read("Anne Roy;North", "Anne Roy;North"));

        Assert.Contains(AttendeeRowProblems.RepeatedName, plan.Rows[1].Result.Warnings);
    }

    private static ImportTable Read(params string[] lines)
    {
        var rows = lines.Prepend("Name;Bus").Select((line, index) => new SheetRow(index + 1, [.. line.Split(';')]));
        return ImportTable.FromBestSheet([new Sheet("Guests", [.. rows])], AttendeeFields.All, headerLine: 1);
    }
}
