namespace Actors.Migrations.Tests.Steps;

public sealed class PrintGroupStepsTests
{
    [Fact]
    public void Prints_OfGuestsAndMembers_GetTheirRowsOfTheReport()
    {
        using var database = new OldDatabase("3.0/500-printing-groups");
        database.Data.Execute(
            """
            INSERT INTO print_fact (id, file, member, terminal, at, sheets)
            VALUES (x'01', x'01', 0, 'hall', 1, 1), (x'02', x'02', 7, 'hall', 2, 1), (x'03', x'03', NULL, 'hall', 3, 1)
            """
        );

        database.RunStep();

        var rows = database.Data.Query("SELECT group_id FROM print_fact ORDER BY at");
        Assert.Equal(["-1", "0", ""], rows.Select(row => $"{row["group_id"]}"));
    }

    [Fact]
    public void Journal_OfMembersWithADailyLimit_HasItOnBothSidesOfAChange()
    {
        using var database = new OldDatabase("3.0/501-printing-imported-terms");
        database.Data.Execute(
            """
            INSERT INTO print_limit (member, daily_sheets) VALUES (1, 3), (3, 5);
            INSERT INTO print_import_change (import_id, unit, member, old_surname, new_surname, old_daily_limit)
            VALUES (x'01', 1, 1, 'RENAMED', 'A', NULL), (x'01', 2, 2, 'RENAMED', 'B', NULL),
              (x'02', 3, 2, 'B', NULL, 4), (x'02', 4, 3, NULL, 'ADDED', NULL)
            """
        );

        database.RunStep();

        var rows = database.Data.Query(
            "SELECT old_daily_limit, new_daily_limit FROM print_import_change ORDER BY unit"
        );
        Assert.Equal(
            ["3>3", "4>4", "4>", ">"],
            rows.Select(row => $"{row["old_daily_limit"]}>{row["new_daily_limit"]}")
        );
    }
}
