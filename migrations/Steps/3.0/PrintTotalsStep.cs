namespace Actors.Migrations;

/// <summary>Gives prints a day that no later time zone moves, and has them counted.</summary>
[Step("3.0", "660-printing-totals")]
internal sealed class PrintTotalsStep : IStep
{
    public void Run(StoredData data)
    {
        data.Execute("ALTER TABLE print_fact ADD COLUMN day integer NOT NULL DEFAULT 0");
        data.RequestRebuild("print-totals");
    }
}
