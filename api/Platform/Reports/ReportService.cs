namespace Actors.Api.Reports;

/// <summary>Builds the report of a period from the totals of all modules.</summary>
internal sealed class ReportService(
    IEnumerable<IModuleReport> modules,
    TotalReader totals,
    OrganisationProvider organisation,
    StaffActions actions
)
{
    private const int FirstYear = 1971;
    private const int LastYear = 2999;
    private const int MaxYears = 10;

    /// <summary>Returns the twelve months that end with a day. They are reported unless another period is chosen.</summary>
    public static ReportPeriod GetTwelveMonths(DateOnly last) => new(last.AddDays(1 - last.Day).AddMonths(-11), last);

    /// <param name="from">The first day, or null for twelve months.</param>
    public async Task<PeriodReport> GetAsync(
        Caller caller,
        DateOnly? from,
        DateOnly to,
        Language language,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.ReportsRead);
        var period = CreatePeriod(from, to);
        List<ModuleFigures> parts = [];
        foreach (var module in modules)
        {
            await module.CatchUpAsync(cancellationToken);
            var sums = await PeriodSums.ReadAsync(totals, module, period, cancellationToken);
            if (organisation.Current.IsEnabled(module.Product) || !sums.IsEmpty)
            {
                parts.Add(await DescribeAsync(module, sums, language, cancellationToken));
            }
        }

        return new(period.From, period.To, period.ToYearBefore(), [.. period.SplitByMonth()], parts);
    }

    /// <summary>Returns the figures of one row of a table, or the whole report if the filter is empty.</summary>
    /// <param name="filter">The names of the table and the row, such as <c>kinds:terrace</c>.</param>
    public async Task<PeriodReport> GetFilteredAsync(
        Caller caller,
        DateOnly? from,
        DateOnly to,
        string? filter,
        Language language,
        CancellationToken cancellationToken
    )
    {
        if (string.IsNullOrEmpty(filter))
        {
            return await GetAsync(caller, from, to, language, cancellationToken);
        }

        actions.Authorize(caller, Scopes.ReportsRead);
        var period = CreatePeriod(from, to);
        var choices = await ListFiltersAsync(caller, language, cancellationToken);
        var (module, breakdown, key, name) = choices.FirstOrDefault(choice => choice.Value == filter)
            ?? throw ProblemException.ForField("filter", Translatable("The report has no such filter."));
        await module.CatchUpAsync(cancellationToken);
        var sums = (await PeriodSums.ReadAsync(totals, module, period, cancellationToken)).Narrow(breakdown, key);
        List<FigureValues> figures = [];
        foreach (var figure in breakdown.Columns)
        {
            figures.Add(await sums.GetValuesAsync(figure, language, cancellationToken));
        }

        var part = new ModuleFigures(
            module.Product.Name,
            $"{language.Translate(module.Title)} – {name}",
            await totals.FindCompleteFromAsync(module.Product.Name, cancellationToken),
            figures,
            Breakdowns: []
        );
        return new(period.From, period.To, period.ToYearBefore(), [.. period.SplitByMonth()], [part]);
    }

    /// <summary>Returns the named rows to which the report can be narrowed.</summary>
    public async Task<IReadOnlyList<ReportFilter>> ListFiltersAsync(
        Caller caller,
        Language language,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.ReportsRead);
        List<ReportFilter> filters = [];
        foreach (var module in modules)
        {
            foreach (var breakdown in module.Breakdowns.Where(breakdown => breakdown.CanFilter))
            {
                var names = await totals.ListNamesAsync(breakdown.Name, cancellationToken);
                filters.AddRange(
                    names
                        .OrderBy(pair => pair.Value, StringComparer.Create(language.Culture, ignoreCase: true))
                        .Select(pair => new ReportFilter(module, breakdown, pair.Key, pair.Value))
                );
            }
        }

        return filters;
    }

    private static ReportPeriod CreatePeriod(DateOnly? from, DateOnly to)
    {
        foreach (var (name, day) in new[] { ("from", from), ("to", to) })
        {
            if (day is { Year: < FirstYear or > LastYear })
            {
                throw ProblemException.ForField(name, Translatable("Must be a date such as 2026-11-23."));
            }
        }

        if (from is not { } first)
        {
            return GetTwelveMonths(to);
        }

        if (to < first)
        {
            throw ProblemException.ForField("to", Translatable("The period must not end before it starts."));
        }

        return to < first.AddYears(MaxYears)
            ? new(first, to)
            : throw ProblemException.ForField("to", Translatable("A report covers at most {count} years.", MaxYears));
    }

    private async Task<ModuleFigures> DescribeAsync(
        IModuleReport module,
        PeriodSums sums,
        Language language,
        CancellationToken cancellationToken
    )
    {
        List<FigureValues> figures = [];
        foreach (var figure in module.Figures)
        {
            figures.Add(await sums.GetValuesAsync(figure, language, cancellationToken));
        }

        List<BreakdownValues> breakdowns = [];
        foreach (var breakdown in module.Breakdowns)
        {
            var names = await totals.ListNamesAsync(breakdown.Name, cancellationToken);
            if (names.Count > 0 || !breakdown.IsOptional)
            {
                breakdowns.Add(sums.GetValues(breakdown, names, language));
            }
        }

        var completeFrom = await totals.FindCompleteFromAsync(module.Product.Name, cancellationToken);
        return new(module.Product.Name, language.Translate(module.Title), completeFrom, figures, breakdowns);
    }
}
