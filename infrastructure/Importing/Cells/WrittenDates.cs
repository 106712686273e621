using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>Reads dates in figures, or with an English, French, German, Spanish or Russian month.</summary>
public static partial class WrittenDates
{
    private const int MinMonthNameLength = 3;
    private const int YearLength = 4;
    private const int MonthsPerYear = 12;

    /// <summary>The serial numbers of five digits up to 2099. A shorter number is more likely a year.</summary>
    private const double MinSerial = 10_000;
    private const double MaxSerial = 73_050;

    private const string Weekday = @"((?<weekday>\p{L}{2,})[.,]*\s+(le |den |the )?)?";
    private const string Separated =
        @"(?<first>\d{1,4}|[\p{L}\p{M}]+)(er|st|nd|rd|th)?[-/.\s]+(de |of )?"
        + @"(?<second>\d\d?|[\p{L}\p{M}]+)(er|st|nd|rd|th)?[-/.,\s]+(de )?(?<third>\d{1,4})(\s?г\.?|\sгода)?";
    private const string Joined =
        @"(?<first>(19|20|99)\d\d)(?<second>\d\d)(?<third>\d\d)"
        + @"|(?<first>\d\d?)(?<second>\p{L}{3})(?<third>\d{4}|\d\d)";
    private const string TimeOfDay =
        @"([Tt,\s]+(à |at |um |a las |в |[-–] )?(?<time>\d\d?([:.]\d|\s?([hH]|[aApP]\.?[mM]|Uhr)|\d{4}).*))?";

    private static readonly string[] s_weekdays = (
        "MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY LUNDI MARDI MERCREDI JEUDI VENDREDI SAMEDI DIMANCHE "
        + "MONTAG DIENSTAG MITTWOCH DONNERSTAG FREITAG SAMSTAG SONNABEND SONNTAG "
        + "LUNES MARTES MIERCOLES JUEVES VIERNES SABADO DOMINGO "
        + "ПОНЕДЕЛЬНИК ВТОРНИК СРЕДА ЧЕТВЕРГ ПЯТНИЦА СУББОТА ВОСКРЕСЕНЬЕ ПН ЧТ ПТ СБ ВС"
    ).Split(' ');

    private static readonly string[] s_months = (
        "JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER "
        + "JANVIER FEVRIER MARS AVRIL MAI JUIN JUILLET AOUT SEPTEMBRE OCTOBRE NOVEMBRE DECEMBRE "
        + "JANUAR FEBRUAR MARZ APRIL MAI JUNI JULI AUGUST SEPTEMBER OKTOBER NOVEMBER DEZEMBER "
        + "ENERO FEBRERO MARZO ABRIL MAYO JUNIO JULIO AGOSTO SEPTIEMBRE OCTUBRE NOVIEMBRE DICIEMBRE "
        + "ЯНВАРЬ ФЕВРАЛЬ МАРТ АПРЕЛЬ МАИ ИЮНЬ ИЮЛЬ АВГУСТ СЕНТЯБРЬ ОКТЯБРЬ НОЯБРЬ ДЕКАБРЬ "
        + "ЯНВАРЯ ФЕВРАЛЯ МАРТА АПРЕЛЯ МАЯ ИЮНЯ ИЮЛЯ АВГУСТА СЕНТЯБРЯ ОКТЯБРЯ НОЯБРЯ ДЕКАБРЯ"
    ).Split(' ');

    /// <summary>A limit for two-digit years that puts them all into this century.</summary>
    public static DateOnly EndOfCentury { get; } = new(2099, 12, 31);

    /// <summary>Reads a date, and never guesses the order of its day and month.</summary>
    /// <param name="latest">The latest day that a year of two digits can mean.</param>
    public static WrittenDate Read(string text, DateOrder order, DateOnly latest)
    {
        if (text.Length == 0)
        {
            return new(Day: null, Time: "", DateFault.None);
        }

        if (Times.TryParseDate(text, out var iso))
        {
            return new(iso, Time: "", DateFault.None);
        }

        if (Split(text) is not { } parts)
        {
            return Refuse(ReadSerial(text) is null ? DateFault.NotADate : DateFault.Number);
        }

        var dayFirst = parts.ToDay(DateOrder.DayFirst, latest);
        var monthFirst = parts.ToDay(DateOrder.MonthFirst, latest);
        if (dayFirst is null && monthFirst is null)
        {
            return Refuse(DateFault.NoSuchDay);
        }

        if (order is DateOrder.Unknown && dayFirst != monthFirst)
        {
            return Refuse(DateFault.OrderUnknown);
        }

        var day = order is DateOrder.MonthFirst ? monthFirst : dayFirst;
        return day is null ? Refuse(DateFault.OtherOrder) : new(day, parts.Time, DateFault.None);

        static WrittenDate Refuse(DateFault fault) => new(Day: null, Time: "", fault);
    }

    /// <summary>Reads a spreadsheet's count of days, such as 46541.5, to the second, or returns null.</summary>
    internal static DateTime? ReadSerial(string text)
    {
        var number = FormattedNumbers.Unformat(text).Replace(',', '.');
        if (
            !double.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var serial)
            || serial is not (>= MinSerial and <= MaxSerial)
        )
        {
            return null;
        }

        var days = Math.Floor(serial);
        return DateTime.FromOADate(days).AddSeconds(Math.Round((serial - days) * TimeSpan.SecondsPerDay));
    }

    /// <summary>Returns whether the meaning of a text depends on the order of day and month.</summary>
    internal static bool NeedsOrder(string text) =>
        Read(text, DateOrder.Unknown, EndOfCentury).Fault is DateFault.OrderUnknown;

    private static Parts? Split(string text)
    {
        var match = DateRegex().Match(TypedCode.Normalize(text));
        var groups = match.Groups;
        if (!match.Success || (groups["weekday"].Success && !IsWeekday(groups["weekday"].Value)))
        {
            return null;
        }

        var first = groups["first"].Value;
        var second = groups["second"].Value;
        var third = groups["third"].Value;
        var time = groups["time"].Value;
        Parts parts = (FindMonth(first), FindMonth(second)) switch
        {
            ({ } month, _) => new(third, month, second, time),
            (_, var month) when first.Length == YearLength => new(first, month ?? second, third, time),
            (_, { } month) => new(third, month, first, time),
            _ => new(third, second, first, time) { MayBeSwapped = true },
        };
        var isInFigures = string.Concat(parts.Year, parts.Month, parts.Day).All(char.IsAsciiDigit);
        return isInFigures && parts.Year.Length is 2 or YearLength ? parts : null;
    }

    private static bool IsWeekday(string word)
    {
        var key = NameKey.From(word);
        return Array.Exists(s_weekdays, weekday => weekday.StartsWith(key, StringComparison.Ordinal));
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
            .Select(month => (month.Index % MonthsPerYear) + 1)
            .Distinct()
            .ToList();
        return numbers is [var number] ? $"{number}" : null;
    }

    [GeneratedRegex(
        $"^{Weekday}({Separated}|{Joined}){TimeOfDay}$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex DateRegex();

    private sealed record Parts(string Year, string Month, string Day, string Time)
    {
        private const int YearsPerCentury = 100;

        /// <summary>Whether <see cref="Day"/> is only the first of two numbers, and so may be the month.</summary>
        public bool MayBeSwapped { get; init; }

        public DateOnly? ToDay(DateOrder order, DateOnly latest)
        {
            var monthAndDay = MayBeSwapped && order is DateOrder.MonthFirst ? $"{Day}-{Month}" : $"{Month}-{Day}";
            if (Year.Length == YearLength)
            {
                return Parse($"{Year}-{monthAndDay}");
            }

            var year = latest.Year - ((latest.Year - int.Parse(Year, CultureInfo.InvariantCulture)) % YearsPerCentury);
            var day = Parse($"{year}-{monthAndDay}");
            return day > latest ? Parse($"{year - YearsPerCentury}-{monthAndDay}") : day;
        }

        private static DateOnly? Parse(string iso) =>
            DateOnly.TryParseExact(iso, "yyyy-M-d", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
                ? day
                : null;
    }
}
