namespace Actors.Permits.Tests.Stores;

public sealed class SqliteDossierBatchTests : DossierBatchConformance<SqliteHarness>
{
    /// <summary>Every write of a permit runs them, so a search by state would make an import quadratic.</summary>
    [Fact]
    public async Task DropReminder_OfOnePermit_SearchesByItsKey()
    {
        var statements = PermitReminderStore
            .Table.Drop("r.key = 'manual_100001'")
            .Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

        Assert.NotEmpty(statements);
        foreach (var statement in statements)
        {
            var plan = await Storage
                .GetService<Tables>()
                .ListAsync<PlanStep>($"EXPLAIN QUERY PLAN {statement}", parameters: null, Cancellation);
            Assert.Contains("(key=?)", plan[0].Detail, StringComparison.Ordinal);
        }
    }

    private sealed record PlanStep(int Id, int Parent, int Notused, string Detail);
}
