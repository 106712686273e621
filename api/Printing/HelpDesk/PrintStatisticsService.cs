namespace Actors.Api.Printing;

/// <summary>Sums up the print log for staff.</summary>
internal sealed class PrintStatisticsService(
    TerminalNames names,
    MemberDirectory members,
    MemberGroupStore groups,
    PrintLog printLog,
    StaffActions actions,
    PublicOptions organisation
)
{
    private const int MaxStatisticsRows = 10_000;
    private const int MaxStatisticsDays = 3_660;

    /// <summary>The report steps from month to month, and the last year of the calendar has no next one.</summary>
    private const int MaxYear = 9_998;

    /// <summary>Returns print and sheet totals by day, member, terminal or group.</summary>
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
        var groupNames = by is PrintSumBy.Group ? await LoadGroupNamesAsync(cancellationToken) : [];
        IReadOnlyDictionary<string, string> labels = by switch
        {
            PrintSumBy.Member => (await members.ListAsync(keys.Select(long.Parse), cancellationToken)).ToDictionary(
                member => $"{member.Id}",
                MemberDirectory.GetDisplayName
            ),
            PrintSumBy.Terminal => await names.LoadAllAsync(cancellationToken),
            PrintSumBy.Group => ImmutableDictionary<string, string>.Empty,
            _ => keys.ToDictionary(day => day),
        };
        return new PrintStatistics(
            by,
            $"{from:O}",
            $"{to:O}",
            [.. sums.Select(sum => NameGroup(CreateRow(sum.Key ?? "", labels, [sum]), groupNames))],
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
        var byGroup = await printLog.GetGroupTotalsByMonthAsync(from, to, organisation.Zone, cancellationToken);
        var terminals = await names.LoadAllAsync(cancellationToken);
        var groupNames = await LoadGroupNamesAsync(cancellationToken);

        // Months before the first print are left out, because printing may not have been on offer yet.
        var months = ImmutableArray.CreateBuilder<PrintReportSection>();
        var printed = totals.Select(month => (DateOnly?)month.Key).ToList();
        var last = printed.Max();
        for (var month = printed.Min(); month <= last; month = month.Value.AddMonths(1))
        {
            months.Add(CreateSection(month, totals[month.Value], byGroup[month.Value]));
        }

        var total = CreateSection(month: null, totals.SelectMany(sums => sums), byGroup.SelectMany(sums => sums));
        return new(from, to, total, months.ToImmutable());

        PrintReportSection CreateSection(
            DateOnly? month,
            IEnumerable<PrintTotals> ofTerminals,
            IEnumerable<PrintTotals> ofGroups
        ) =>
            new(
                month,
                [.. SumByKey(ofTerminals, terminals)],
                [
                    .. SumByKey(ofGroups, ImmutableDictionary<string, string>.Empty)
                        .Select(row => NameGroup(row, groupNames)),
                ]
            );
    }

    private static IEnumerable<PrintStatisticsRow> SumByKey(
        IEnumerable<PrintTotals> sums,
        IReadOnlyDictionary<string, string> labels
    ) =>
        sums.GroupBy(sum => sum.Key ?? "", StringComparer.Ordinal)
            .Select(same => CreateRow(same.Key, labels, [.. same]))
            .OrderByDescending(row => row.Sheets);

    private static PrintStatisticsRow CreateRow(
        string key,
        IReadOnlyDictionary<string, string> labels,
        List<PrintTotals> sums
    ) =>
        new(
            key,
            labels.GetValueOrDefault(key, ""),
            sums.Sum(sum => sum.Prints),
            sums.Sum(sum => sum.Sheets),
            sums.Sum(sum => sum.Released),
            sums.Sum(sum => sum.Refunded)
        );

    private static PrintStatisticsRow NameGroup(PrintStatisticsRow row, Dictionary<string, GroupName> groupNames) =>
        groupNames.TryGetValue(row.Key, out var group)
            ? row with
            {
                Label = group.Name,
                IsRemovedGroup = group.IsRemoved,
            }
            : row;

    private static void ValidatePeriod(DateOnly from, DateOnly to)
    {
        if (from.Year < 1970 || to.Year > MaxYear || to <= from || to.DayNumber - from.DayNumber > MaxStatisticsDays)
        {
            var error = Translatable("Choose a period that ends after it begins and is at most ten years long.");
            throw ProblemException.ForField("to", error);
        }
    }

    private async Task<Dictionary<string, GroupName>> LoadGroupNamesAsync(CancellationToken cancellationToken) =>
        (await groups.ListNamesAsync(cancellationToken)).ToDictionary(group => $"{group.Id}", StringComparer.Ordinal);
}
