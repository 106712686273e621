using Microsoft.Data.Sqlite;

namespace Actors.Printing.Tests.Stores;

public sealed class SqlitePrintTotalsTests : PrintTotalsConformance<SqliteHarness>
{
    [Fact]
    public async Task Rebuild_OfStoredPrints_GivesTheTotalsThatTheLedgerWrote()
    {
        await Ledger.AddPrintedAsync(member: null, "hall", Midnight.AddTicks(-1), sheets: 1);
        await Ledger.AddPrintedAsync(GuestAccount.Id, "hall", Midnight, sheets: 2);
        var inSummer = await Ledger.AddPrintedAsync(
            member: 7,
            "library",
            Midnight.AddMonths(4).AddHours(-1),
            sheets: 4
        );
        await Ledger.RefundAsync(inSummer.Id, Cancellation);
        var written = await ListAllAsync();
        await using var connection = new SqliteConnection(Storage.GetService<SqliteDatabase>().TablesConnectionString);
        await connection.OpenAsync(Cancellation);
        var tables = new RebuildTables(connection);
        await tables.ExecuteAsync("DELETE FROM total; UPDATE print_fact SET day = 0", new { });

        await PrintTotalsRebuild.Rebuild.RunAsync(tables);

        Assert.Equal(written, await ListAllAsync());
        Assert.Contains(new PrintTotals("2026-07-01", 1, 4, Refunded: 4), written);
        Assert.Equal(new DateOnly(2026, 3, 1), await Log.FindMembersCompleteFromAsync(Cancellation));
    }

    private async Task<List<PrintTotals>> ListAllAsync() =>
        [.. (await Task.WhenAll(Enum.GetValues<PrintSumBy>().Select(Log.ListAllAsync))).SelectMany(rows => rows)];
}
