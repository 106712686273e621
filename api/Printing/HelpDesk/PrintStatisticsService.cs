namespace Actors.Api.Printing;

/// <summary>Sums up the print log for staff.</summary>
internal sealed class PrintStatisticsService(
    TerminalNames names,
    MemberDirectory members,
    MemberGroupStore groups,
    PrintLog printLog,
    StaffActions actions
)
{
    private const int MaxStatisticsRows = 10_000;
    private const int MaxStatisticsDays = 3_660;

    /// <summary>The report steps from month to month, and the last year of the calendar has no next one.</summary>
    private const int MaxYear = 9_998;

    /// <summary>Returns print and sheet totals by day, member, terminal or group.</summary>
    public async Task<PrintStatistics> GetStatisticsAsync(
        Caller caller,
        PrintSumBy by,
        DateOnly from,
        DateOnly to,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PrintScopes.TerminalService);
        var period = ReadPeriod(from, to);
        if (by is PrintSumBy.Member)
        {
            await access.RecordReadAsync(PrintAudit.GetStatistics, "members");
        }

        var sums = await printLog.GetTotalsAsync(by, period, MaxStatisticsRows, cancellationToken);
        var keys = sums.Select(sum => sum.Key).OfType<string>();
        var labels = by switch
        {
            PrintSumBy.Member => await LoadMemberLabelsAsync(keys, cancellationToken),
            PrintSumBy.Terminal => await LoadTerminalLabelsAsync(cancellationToken),
            PrintSumBy.Group => await LoadGroupLabelsAsync(cancellationToken),
            _ => keys.ToDictionary(day => day, day => new RowLabel(day), StringComparer.Ordinal),
        };
        return new PrintStatistics(
            by,
            $"{from:O}",
            $"{to:O}",
            [.. sums.Select(sum => CreateRow(sum.Key ?? "", labels, [sum]))],
            sums.Sum(sum => sum.Prints),
            sums.Sum(sum => sum.Sheets),
            sums.Length == MaxStatisticsRows,
            sums.Sum(sum => sum.Released),
            sums.Sum(sum => sum.Refunded)
        )
        {
            CompleteFrom =
                by is PrintSumBy.Member ? await printLog.FindMembersCompleteFromAsync(cancellationToken) : null,
        };
    }

    public async Task<PrintPeriodReport> GetReportAsync(
        Caller caller,
        DateOnly from,
        DateOnly to,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PrintScopes.TerminalService);
        var period = ReadPeriod(from, to);
        var totals = await printLog.GetTotalsByMonthAsync(PrintMeasures.ByTerminal, period, cancellationToken);
        var byGroup = await printLog.GetTotalsByMonthAsync(PrintMeasures.ByGroup, period, cancellationToken);
        var terminalLabels = await LoadTerminalLabelsAsync(cancellationToken);
        var groupLabels = await LoadGroupLabelsAsync(cancellationToken);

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
        ) => new(month, [.. SumByKey(ofTerminals, terminalLabels)], [.. SumByKey(ofGroups, groupLabels)]);
    }

    private static IEnumerable<PrintStatisticsRow> SumByKey(
        IEnumerable<PrintTotals> sums,
        Dictionary<string, RowLabel> labels
    ) =>
        sums.GroupBy(sum => sum.Key ?? "", StringComparer.Ordinal)
            .Select(same => CreateRow(same.Key, labels, [.. same]))
            .OrderByDescending(row => row.Sheets);

    private static PrintStatisticsRow CreateRow(string key, Dictionary<string, RowLabel> labels, List<PrintTotals> sums)
    {
        var label = labels.GetValueOrDefault(key) ?? new("");
        return new(
            key,
            label.Text,
            sums.Sum(sum => sum.Prints),
            sums.Sum(sum => sum.Sheets),
            sums.Sum(sum => sum.Released),
            sums.Sum(sum => sum.Refunded)
        )
        {
            IsRemoved = label.IsRemoved,
        };
    }

    private static ReportPeriod ReadPeriod(DateOnly from, DateOnly to)
    {
        if (from.Year < 1970 || to.Year > MaxYear || to < from || to.DayNumber - from.DayNumber >= MaxStatisticsDays)
        {
            var error = Translatable("Choose a period that ends after it begins and is at most ten years long.");
            throw ProblemException.ForField("to", error);
        }

        return new(from, to);
    }

    private async Task<Dictionary<string, RowLabel>> LoadMemberLabelsAsync(
        IEnumerable<string> ids,
        CancellationToken cancellationToken
    ) =>
        (await members.ListAsync(ids.Select(long.Parse), cancellationToken)).ToDictionary(
            member => $"{member.Id}",
            member => new RowLabel(MemberDirectory.GetDisplayName(member)),
            StringComparer.Ordinal
        );

    private async Task<Dictionary<string, RowLabel>> LoadTerminalLabelsAsync(CancellationToken cancellationToken)
    {
        var labels = (await printLog.ListTerminalNamesAsync(cancellationToken)).ToDictionary(
            terminal => terminal.Key,
            terminal => new RowLabel(terminal.Value, IsRemoved: true),
            StringComparer.Ordinal
        );
        foreach (var (id, name) in await names.LoadAllAsync(cancellationToken))
        {
            labels[id] = new(name);
        }

        return labels;
    }

    private async Task<Dictionary<string, RowLabel>> LoadGroupLabelsAsync(CancellationToken cancellationToken) =>
        (await groups.ListNamesAsync(cancellationToken)).ToDictionary(
            group => $"{group.Id}",
            group => new RowLabel(group.Name, group.IsRemoved),
            StringComparer.Ordinal
        );

    private sealed record RowLabel(string Text, bool IsRemoved = false);
}
