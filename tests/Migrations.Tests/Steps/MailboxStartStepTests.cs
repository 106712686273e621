namespace Actors.Migrations.Tests;

public sealed class MailboxStartStepTests
{
    [Theory]
    [InlineData("ann@example.org", 1)]
    [InlineData(null, 0)]
    public void Run_APersonalPrinter_RecordsTheUpgradeOnlyIfItPrintsByEmail(string? mail, long expected)
    {
        using var old = new OldDatabase("3.0/400-printing-mailbox-start");
        old.Data.Execute(
            """
            INSERT INTO print_printer (id, member, surname, language, mail, created_at)
            VALUES ('printer', 1, 'ANN', 'en', @mail, 0)
            """,
            new { mail }
        );

        old.RunStep();

        var rows = old.Data.Scalar<long>(
            "SELECT count(*) FROM print_mailbox WHERE account IS NULL AND connected_at = @now",
            new { now = OldDatabase.Now }
        );
        Assert.Equal(expected, rows);
    }
}
