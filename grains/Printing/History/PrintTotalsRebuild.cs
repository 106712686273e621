namespace Actors.Printing;

/// <summary>Gives each stored print its day, and counts it. No print that had a sheet was ever deleted.</summary>
internal static class PrintTotalsRebuild
{
    public static Rebuild Rebuild { get; } = new("print-totals", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        await SetDaysAsync(tables);
        var names = await tables.ListAsync<DimensionName>(PrintTotalsSql.SelectNames("sheets > 0"), new { });
        await tables.ExecuteAsync(names.Select(name => name.Save()).Prepend(PrintTotalsSql.AddAll()));

        // A print that was anonymised cannot be told from one whose file had no owner.
        var days = await tables.ListAsync<int?>(
            "SELECT max(day) FROM print_fact WHERE member IS NULL AND sheets > 0",
            new { }
        );
        await tables.ExecuteAsync(PrintLog.MarkMembersIncomplete(days[0]));
    }

    /// <remarks>SQLite has no time zones, so each day that has prints is one statement.</remarks>
    private static async Task SetDaysAsync(RebuildTables tables)
    {
        var until = DateTimeOffset.MinValue;
        while (await FindFirstAsync(until) is { } since)
        {
            var day = tables.Totals.GetDay(since);
            until = tables.Zone.ToInstant(day.AddDays(1).ToDateTime(TimeOnly.MinValue));
            await tables.ExecuteAsync(
                "UPDATE print_fact SET day = @day WHERE at >= @since AND at < @until",
                new
                {
                    day = day.DayNumber,
                    since,
                    until,
                }
            );
        }

        async Task<DateTimeOffset?> FindFirstAsync(DateTimeOffset start) =>
            (
                await tables.ListAsync<DateTimeOffset?>(
                    "SELECT min(at) FROM print_fact WHERE at >= @start",
                    new { start }
                )
            )[0];
    }
}
