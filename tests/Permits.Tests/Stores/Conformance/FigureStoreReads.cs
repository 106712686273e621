namespace Actors.Permits.Tests.Stores;

internal static class FigureStoreReads
{
    /// <summary>Returns the figures of all departments, and checks that the report of a period has the same.</summary>
    public static async Task<List<Figures>> SumDossiersAsync(
        this FigureStore store,
        IReadOnlyList<ReportPeriod> periods,
        CancellationToken cancellationToken
    )
    {
        var counts = await store.CountAsync(periods, sampleGroups: [], cancellationToken);
        var figures = counts.ConvertAll(count =>
            count.Sum([.. count.Totals.Select(item => item.Key)], includesRegister: false)
        );
        Assert.Equal(
            figures.Select(item => (double?)item.Backlog),
            await store.ListBacklogsAsync(periods, cancellationToken)
        );
        Assert.Equal(
            figures.Select(item => item.MedianDays),
            await store.ListMedianDaysAsync(periods, cancellationToken)
        );
        return figures;
    }
}
