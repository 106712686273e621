using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>Reads dates in figures, or with an English, French, German, Spanish or Russian month.</summary>
public static partial class WrittenDates
{
    private const int MinMonthNameLength = 3;
    private const int SerialNumberLength = 5;

    private static readonly string[] s_months = (
        "JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER "
        + "JANVIER FEVRIER MARS AVRIL MAI JUIN JUILLET AOUT SEPTEMBRE OCTOBRE NOVEMBRE DECEMBRE "
        + "JANUAR FEBRUAR MARZ APRIL MAI JUNI JULI AUGUST SEPTEMBER OKTOBER NOVEMBER DEZEMBER "
        + "ENERO FEBRERO MARZO ABRIL MAYO JUNIO JULIO AGOSTO SEPTIEMBRE OCTUBRE NOVIEMBRE DICIEMBRE "
        + "ЯНВАРЬ ФЕВРАЛЬ МАРТ АПРЕЛЬ МАИ ИЮНЬ ИЮЛЬ АВГУСТ СЕНТЯБРЬ ОКТЯБРЬ НОЯБРЬ ДЕКАБРЬ "
        + "ЯНВАРЯ ФЕВРАЛЯ МАРТА АПРЕЛЯ МАЯ ИЮНЯ ИЮЛЯ АВГУСТА СЕНТЯБРЯ ОКТЯБРЯ НОЯБРЯ ДЕКАБРЯ"
    ).Split(' ');

    /// <summary>Returns the date without its time, or null if it is invalid or its order is unknown.</summary>
    /// <param name="latestYear">The latest year that two digits can mean.</param>
    public static DateOnly? Parse(string text, DateOrder order, int latestYear)
    {
        var parts = DateRegex().Match(TypedCode.Normalize(text)).Groups;
        var first = parts["first"].Value;
        var second = parts["second"].Value;
        var third = parts["third"].Value;
        var (year, month, day) = order switch
        {
            _ when FindMonth(first) is { } named => (third, named, second),
            _ when first.Length == 4 => (first, second, third),
            _ when FindMonth(second) is { } named => (third, named, first),
            DateOrder.DayFirst => (third, second, first),
            DateOrder.MonthFirst => (third, first, second),
            _ => ("", "", ""),
        };
        if (year.Length == 2 && int.TryParse(year, CultureInfo.InvariantCulture, out var shortYear))
        {
            year = $"{latestYear - ((latestYear - shortYear) % 100)}";
        }

        var iso = $"{year}-{month}-{day}";
        return DateOnly.TryParseExact(iso, "yyyy-M-d", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
            ? date
            : null;
    }

    /// <summary>Reads a day of this century that is written as 20271231, or as a spreadsheet's serial number.</summary>
    /// <remarks>Most numbers are no dates, so call it only for a column that is known to hold dates.</remarks>
    public static DateOnly? ParseNumber(string text)
    {
        if (!DateOnly.TryParseExact(text, "yyyyMMdd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date))
        {
            if (
                text.Length != SerialNumberLength
                || !int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var serial)
            )
            {
                return null;
            }

            date = DateOnly.FromDateTime(DateTime.FromOADate(serial));
        }

        return date.Year is >= 2000 and < 2100 ? date : null;
    }

    /// <summary>Returns the number of the only month that starts with a word, or null.</summary>
    private static string? FindMonth(string word)
    {
        if (word.Length < MinMonthNameLength || char.IsAsciiDigit(word[0]))
        {
            return null;
        }

        var key = NameKey.From(word);
        var numbers = s_months
            .Index()
            .Where(month => month.Item.StartsWith(key, StringComparison.Ordinal))
            .Select(month => (month.Index % 12) + 1)
            .Distinct()
            .ToList();
        return numbers is [var number] ? $"{number}" : null;
    }

    [GeneratedRegex(
        @"^(?<first>\d+|\p{L}+)(er|st|nd|rd|th)?[-/.\s]+(de )?(?<second>\d+|\p{L}+)(st|nd|rd|th)?"
            + @"[-/.,\s]+(de )?(?<third>\d+)(\s?г\.?|\sгода)?([T,\s]+(à |at |um )?\d\d?[:hH].*)?$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex DateRegex();
}
