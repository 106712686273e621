namespace Actors.Importing;

/// <summary>Proposes the columns of a first and a last day among those that hold dates.</summary>
/// <remarks>The headers rank the columns. The dates settle ties, and a start must come before its end.</remarks>
internal sealed class PeriodFinder
{
    private const int SampleRows = 200;

    /// <summary>Dates under an unknown header that are this long before the end are probably dates of birth.</summary>
    private const int MaxGuessedDays = 15 * 365;

    private static readonly DateOnly s_latestDay = new(2069, 12, 31);

    private static readonly string[] s_endStems = StatusWords.ToKeys(
        "end, ends, ending, expir, exp, until, to, thru, through, fin, échéance, jusqu, au, bis, ende, ablauf, "
            + "befrist, ungsende, keitsende"
    );

    private static readonly string[] s_startStems = StatusWords.ToKeys(
        "start, begin, effective, from, since, commence, début, effet, depuis, partir, von, ab, seit"
    );

    private static readonly string[] s_grantStems = StatusWords.ToKeys(
        "issue, issuance, approv, grant, délivr, accord, octroi, arrêté, décision, erteil, genehmig, ausgestellt, "
            + "ausstell, bewillig, bescheid"
    );

    /// <summary>Dates that a register records beside the period.</summary>
    private static readonly string[] s_otherStems = StatusWords.ToKeys(
        "applic, applied, request, receiv, submit, filed, filing, creat, modif, updat, statu, paid, payment, inspect, "
            + "insur, original, demande, dépôt, réception, paiement, maj, mise à jour, antrag, eingang, erstell, "
            + "geändert, aktualis, stand"
    );

    private static readonly string[] s_birthStems = StatusWords.ToKeys("birth, born, dob, naissance, geburt, geboren");

    private readonly List<SheetRow> _sample;
    private readonly List<DateOrder> _orders;

    private PeriodFinder(IReadOnlyList<SheetRow> rows, List<int> columns)
    {
        _sample = [.. rows.Take(SampleRows)];
        DateOrder[] orders = [DateOrder.DayFirst, DateOrder.MonthFirst];
        var readable = Array.ConvertAll(orders, order => columns.Sum(column => ReadDays(column, order).Count()));
        _orders = [.. orders.Where((_, index) => readable[index] == readable.Max())];
    }

    /// <param name="free">The columns that no field has taken.</param>
    /// <param name="known">The columns that their headers name, or 0.</param>
    public static (int Start, int End) Find(
        IReadOnlyList<SheetRow> rows,
        IEnumerable<ColumnValues> free,
        (int Start, int End) known
    )
    {
        var dates = free.Where(IsCandidate).ToList();
        var finder = new PeriodFinder(rows, [known.Start, known.End, .. dates.Select(values => values.Column)]);
        if (known.End > 0)
        {
            return (finder.FindStart(dates, known.End), known.End);
        }

        var ends = dates
            .Where(values => RankAsEnd(values.Words) >= 0)
            .Where(values => known.Start == 0 || finder.Precedes(known.Start, values.Column))
            .MaxBy(values => (RankAsEnd(values.Words), finder.GetMedianDay(values.Column)));
        var end = ends?.Column ?? 0;
        var start = known.Start > 0 ? known.Start : finder.FindStart(dates, end);

        // One column of dates is no period, unless its header says which side it is.
        return start == 0 && ends is not null && RankAsEnd(ends.Words) == 0
            ? (finder.FindStart(dates, 0), 0)
            : (start, end);
    }

    public static bool NamesEnd(HeaderWords header) => header.Mentions(s_endStems) && !header.Mentions(s_otherStems);

    /// <summary>A field's column is not screened, so "Revoked on" must never become the last day.</summary>
    public static bool IsCandidate(ColumnValues values) =>
        values.Kind is ValueKind.Date
        && !values.Words.Mentions(s_birthStems)
        && (values.Words.Meaning is not > RowStatus.Valid || values.Words.Mentions(["EXPIR"]));

    /// <summary>Returns a negative rank for dates that cannot be the end, because the permits would expire.</summary>
    private static int RankAsEnd(HeaderWords header)
    {
        var isOther = header.Mentions(s_otherStems);
        if (header.Mentions(s_endStems))
        {
            return isOther ? 1 : 2;
        }

        return isOther || RankAsStart(header) > 0 ? -1 : 0;
    }

    private static int RankAsStart(HeaderWords header)
    {
        var rank = header switch
        {
            _ when header.Mentions(s_startStems) => 4,
            _ when header.Mentions(s_grantStems) => 3,
            _ => 0,
        };
        return header.Mentions(s_otherStems) ? rank - 2 : rank;
    }

    private int FindStart(List<ColumnValues> dates, int end) =>
        dates
            .Where(values => values.Column != end && !values.Words.Mentions(s_endStems))
            .Where(values => end == 0 ? RankAsStart(values.Words) > 0 : CanStart(values, end))
            .MaxBy(values => (values.IsMostlyFilled, RankAsStart(values.Words), GetMedianDay(values.Column)))
            ?.Column
        ?? 0;

    private bool CanStart(ColumnValues values, int end) =>
        Precedes(values.Column, end)
        && (RankAsStart(values.Words) > 0 || GetMedianDay(end) - GetMedianDay(values.Column) <= MaxGuessedDays);

    /// <summary>Returns whether at most half of the rows would end before they start.</summary>
    private bool Precedes(int start, int end) =>
        _orders.Exists(order =>
            _sample.Count(row => ReadDay(row[start], order) > ReadDay(row[end], order))
            <= _sample.Count(row => ReadDay(row[start], order) <= ReadDay(row[end], order))
        );

    private int GetMedianDay(int column)
    {
        var days = ReadDays(column, _orders[0]).Order().ToList();
        return days.ElementAtOrDefault(days.Count / 2);
    }

    private IEnumerable<int> ReadDays(int column, DateOrder order) =>
        _sample.Select(row => ReadDay(row[column], order)).OfType<int>();

    private static int? ReadDay(string cell, DateOrder order) =>
        WrittenDates.Read(cell, order, s_latestDay).Day?.DayNumber;
}
