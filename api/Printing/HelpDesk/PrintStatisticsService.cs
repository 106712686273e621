namespace Actors.Api.Printing;

/// <summary>Sums up the print log for staff.</summary>
internal sealed class PrintStatisticsService(
    TerminalNames names,
    MemberDirectory members,
    PrintLog printLog,
    StaffActions actions,
    PublicOptions organisation
)
{
    private const int MaxStatisticsRows = 10_000;
    private const int MaxStatisticsDays = 3_660;

    /// <summary>The report steps from month to month, and the last year of the calendar has no next one.</summary>
    private const int MaxYear = 9_998;

    /// <summary>Returns print and sheet totals by day, member or terminal.</summary>
    /// <param name="to">The day after the last day of the period.</param>
    public async Task<PrintStatistics> GetStatisticsAsync(
        Caller caller,
        PrintSumBy by,
        DateOnly from,
        DateOnly to,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PrintScopes.TerminalService);
        ValidatePeriod(from, to);
        if (by is PrintSumBy.Member)
        {
            await access.RecordReadAsync(PrintAudit.GetStatistics, "members");
        }

        var zone = organisation.Zone;
        var sums = await printLog.GetTotalsAsync(
            by,
            zone.ToInstant(from.ToDateTime(default)),
            zone.ToInstant(to.ToDateTime(default)),
            zone,
            MaxStatisticsRows,
            cancellationToken
        );
        var keys = sums.Select(sum => sum.Key).OfType<string>();
        IReadOnlyDictionary<string, string> labels = by switch
        {
            PrintSumBy.Member => (await members.ListAsync(keys.Select(long.Parse), cancellationToken)).ToDictionary(
                member => $"{member.Id}",
                MemberDirectory.GetDisplayName
            ),
            PrintSumBy.Terminal => await names.LoadAllAsync(cancellationToken),
            _ => keys.ToDictionary(day => day),
        };
        return new PrintStatistics(
            by,
            $"{from:O}",
            $"{to:O}",
            [
                .. sums.Select(sum => new PrintStatisticsRow(
                    sum.Key ?? "",
                    labels.GetValueOrDefault(sum.Key ?? "", ""),
                    sum.Prints,
                    sum.Sheets,
                    sum.Released,
                    sum.Refunded
                )),
            ],
            sums.Sum(sum => sum.Prints),
            sums.Sum(sum => sum.Sheets),
            sums.Length == MaxStatisticsRows,
            sums.Sum(sum => sum.Released),
            sums.Sum(sum => sum.Refunded)
        );
    }

    /// <param name="to">The day after the last day of the period.</param>
    public async Task<PrintPeriodReport> GetReportAsync(
        Caller caller,
        DateOnly from,
        DateOnly to,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PrintScopes.TerminalService);
        ValidatePeriod(from, to);
        var totals = await printLog.GetTerminalTotalsByMonthAsync(from, to, organisation.Zone, cancellationToken);
        var terminals = await names.LoadAllAsync(cancellationToken);

        // Months before the first print are left out, because printing may not have been on offer yet.
        var months = ImmutableArray.CreateBuilder<PrintReportSection>();
        var printed = totals.Select(month => (DateOnly?)month.Key).ToList();
        var last = printed.Max();
        for (var month = printed.Min(); month <= last; month = month.Value.AddMonths(1))
        {
            months.Add(CreateSection(month, totals[month.Value]));
        }

        var total = CreateSection(month: null, totals.SelectMany(sums => sums));
        return new(from, to, total, months.ToImmutable());

        PrintReportSection CreateSection(DateOnly? month, IEnumerable<PrintTotals> sums)
        {
            var rows = sums.GroupBy(sum => sum.Key!, StringComparer.Ordinal)
                .Select(terminal => new PrintStatisticsRow(
                    terminal.Key,
                    terminals.GetValueOrDefault(terminal.Key, ""),
                    terminal.Sum(sum => sum.Prints),
                    terminal.Sum(sum => sum.Sheets),
                    terminal.Sum(sum => sum.Released),
                    terminal.Sum(sum => sum.Refunded)
                ));
            return new(month, [.. rows.OrderByDescending(row => row.Sheets)]);
        }
    }

    private static void ValidatePeriod(DateOnly from, DateOnly to)
    {
        if (from.Year < 1970 || to.Year > MaxYear || to <= from || to.DayNumber - from.DayNumber > MaxStatisticsDays)
        {
            var error = Translatable("Choose a period that ends after it begins and is at most ten years long.");
            throw ProblemException.ForField("to", error);
        }
    }
}
