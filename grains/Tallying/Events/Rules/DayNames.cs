using System.Text.RegularExpressions;

namespace Actors.Tallying.Events;

/// <summary>Reads days from the name of a ticket type, in English, French or German.</summary>
/// <remarks>A name in doubt means no day, because a wrong guess would turn attendees away.</remarks>
public static partial class DayNames
{
    private const int TimeoutMilliseconds = 1_000;
    private const string To = "(?:-|TO|THROUGH|AU|A|BIS)";
    private const string Number = @"(?<number>[0-9]{1,2})(?:ST|ND|RD|TH|ERE?|EME|E)?\b\.?";
    private const string Numbers = $"{Number}(?: ?(?:(?<range>{To})|[+&,]|AND|ET|UND) ?{Number})*";

    /// <summary>In the order of <see cref="DayOfWeek"/>. Abbreviations that are also words are left out.</summary>
    private static readonly string[][] s_weekdays = ToTable(
        "SUNDAY SUN DIMANCHE DIM SONNTAG, MONDAY LUNDI LUN MONTAG, TUESDAY TUE TUES MARDI DIENSTAG, "
            + "WEDNESDAY WED MERCREDI MITTWOCH, THURSDAY THU THUR THURS JEUDI DONNERSTAG, "
            + "FRIDAY FRI VENDREDI VEN FREITAG, SATURDAY SAT SAMEDI SAM SAMSTAG SONNABEND"
    );

    /// <summary>These count only beside another weekday, or as the whole name.</summary>
    private static readonly string[][] s_ambiguousWeekdays = ToTable("SO, MON MO, MAR DI, MER MI, JEU DO, FR, SA");

    private static readonly string[][] s_abbreviatedWeeks = ToTable(
        "Sun Mon Tue Wed Thu Fri Sat, Sun Mon Tues Wed Thurs Fri Sat, dim lun mar mer jeu ven sam, So Mo Di Mi Do Fr Sa"
    );

    private static readonly string[][] s_months = ToTable(
        "JANUARY JANVIER JANUAR, FEBRUARY FEVRIER FEBRUAR, MARCH MARS MARZ, APRIL AVRIL, MAY MAI, JUNE JUIN JUNI, "
            + "JULY JUILLET JULI, AUGUST AOUT, SEPTEMBER SEPTEMBRE, OCTOBER OCTOBRE OKTOBER, NOVEMBER NOVEMBRE, "
            + "DECEMBER DECEMBRE DEZEMBER"
    );

    private static readonly string[][] s_ordinals = ToTable(
        "FIRST PREMIER ERSTER, SECOND DEUXIEME ZWEITER, THIRD TROISIEME DRITTER, FOURTH QUATRIEME VIERTER"
    );

    private static readonly string[][] s_cardinals = ToTable("ONE EINS, TWO ZWEI, THREE DREI, FOUR VIER");

    /// <summary>Returns the days that a name mentions, such as "Fri–Sun", "Jour 2" or "12.6.".</summary>
    public static DateOnly[] Find(string name, IReadOnlyList<DateOnly> days)
    {
        var text = Normalize(name);
        if (DoubtRegex().IsMatch(text))
        {
            return [];
        }

        // A date is more precise than a number or a weekday.
        List<Mention>[] readings =
        [
            [.. FindDates(text, days)],
            [.. FindNumbers(text, days)],
            FindWeekdays(text, days),
        ];
        var mentions = Array.Find(readings, reading => reading.Count > 0) ?? [];
        var found = mentions.Select(mention => mention.Day).ToHashSet();
        foreach (var (from, to) in mentions.Zip(mentions.Skip(1)))
        {
            if (from.End <= to.Start && RangeRegex().IsMatch(text.AsSpan(from.End..to.Start)))
            {
                found.UnionWith(days.Where(day => from.Day < day && day < to.Day));
            }
        }

        return [.. days.Where(found.Contains)];
    }

    /// <summary>Returns whether a name has the form "Day 2".</summary>
    public static bool IsNumbered(string name) => DayNumberRegex().IsMatch(Normalize(name));

    /// <summary>Returns whether a name has a weekday in full, or no other words than abbreviated ones.</summary>
    public static bool HasWeekday(string name)
    {
        const int MaxAbbreviationLength = 4;
        var text = Normalize(name);
        var words = WordRegex().Matches(text);
        var weekdays = words.Where(word => IndexOf(s_weekdays, word.Value) >= 0).ToList();
        return !DoubtRegex().IsMatch(text)
            && weekdays.Exists(word => word.Length > MaxAbbreviationLength || weekdays.Count == words.Count);
    }

    /// <summary>Returns the week's abbreviations, from Sunday, with which a name mentions both days, or null.</summary>
    internal static string[]? FindAbbreviations(string name, DateOnly first, DateOnly last)
    {
        var words = WordRegex().Matches(Normalize(name));
        return Array.Find(s_abbreviatedWeeks, week => Mentions(week, first) && Mentions(week, last));

        // Two letters, as in "Tarif FR", are too often something else.
        bool Mentions(string[] week, DateOnly day) =>
            words.Any(word =>
                word.Value.Equals(week[(int)day.DayOfWeek], StringComparison.OrdinalIgnoreCase)
                && (word.Length > 2 || Find(name, [day]).Length > 0)
            );
    }

    private static string Normalize(string name) =>
        WordRegex()
            .Replace(name.Replace('–', '-').Replace('_', ' '), word =>
            {
                var key = NameKey.From(word.Value);
                return (IndexOf(s_ordinals, key), IndexOf(s_cardinals, key)) switch
                {
                    (>= 0 and var ordinal, _) => $"{ordinal + 1}.",
                    (_, >= 0 and var cardinal) => $"{cardinal + 1}",
                    _ => key,
                };
            });

    private static IEnumerable<Mention> FindDates(string text, IReadOnlyList<DateOnly> days) =>
        from match in DayAndMonthRegex().Matches(text).Concat(MonthAndDayRegex().Matches(text))
        from day in days
        where IsMonth(match.Groups["month"].Value, day.Month) && HasNumber(match, day.Day, max: int.MaxValue)
        orderby match.Index
        select new Mention(day, match.Index, match.Index + match.Length);

    private static IEnumerable<Mention> FindNumbers(string text, IReadOnlyList<DateOnly> days) =>
        from match in DayNumberRegex().Matches(text)
        from day in days
        where HasNumber(match, day.DayNumber - days[0].DayNumber + 1, max: days.Count)
        select new Mention(day, match.Index, match.Index + match.Length);

    private static List<Mention> FindWeekdays(string text, IReadOnlyList<DateOnly> days)
    {
        var words = WordRegex().Matches(text);
        var names = words.Where(word => GetWeekday(word.Value) >= 0).ToList();
        if (names is [var only] && words.Count > 1 && IndexOf(s_ambiguousWeekdays, only.Value) >= 0)
        {
            return [];
        }

        var weekdays = names.Select(word => GetWeekday(word.Value)).ToHashSet();
        foreach (var (from, to) in names.Zip(names.Skip(1)))
        {
            if (RangeRegex().IsMatch(text.AsSpan((from.Index + from.Length)..to.Index)))
            {
                for (var day = GetWeekday(from.Value); day != GetWeekday(to.Value); day = (day + 1) % s_weekdays.Length)
                {
                    weekdays.Add(day);
                }
            }
        }

        return [.. days.Where(day => weekdays.Contains((int)day.DayOfWeek)).Select(day => new Mention(day, 0, 0))];
    }

    /// <summary>A full name can begin a compound, such as "Samstagsticket".</summary>
    private static int GetWeekday(string word)
    {
        const int FullNameLength = 6;
        var index = Array.FindIndex(s_weekdays, names =>
            names.Any(name =>
                name.Length < FullNameLength ? word == name : word.StartsWith(name, StringComparison.Ordinal)
            )
        );
        return index >= 0 ? index : IndexOf(s_ambiguousWeekdays, word);
    }

    private static bool IsMonth(string text, int month) =>
        int.TryParse(text, out var number)
            ? number == month
            : s_months[month - 1].Any(name => name.StartsWith(text, StringComparison.Ordinal));

    /// <param name="max">The highest number that can end a range. In "Day 1 - 25 €", it is a price.</param>
    private static bool HasNumber(Match match, int number, int max)
    {
        var numbers = match.Groups["number"].Captures.Select(capture => int.Parse(capture.ValueSpan)).ToList();
        var isRange = match.Groups["range"].Success && numbers[^1] <= max;
        return numbers.Contains(number) || (isRange && numbers[0] < number && number < numbers[^1]);
    }

    private static int IndexOf(string[][] table, string word) => Array.FindIndex(table, words => words.Contains(word));

    private static string[][] ToTable(string rows) => [.. rows.Split(", ").Select(row => row.Split(' '))];

    [GeneratedRegex(@"[\p{L}\p{M}]+", RegexOptions.ExplicitCapture, TimeoutMilliseconds)]
    private static partial Regex WordRegex();

    /// <summary>Matches what stands between the two ends of a range. It can include the second end's weekday.</summary>
    [GeneratedRegex($@"^[. 0-9]*{To}(?: ?| [A-Z]+\.? )$", RegexOptions.ExplicitCapture, TimeoutMilliseconds)]
    private static partial Regex RangeRegex();

    /// <summary>Matches names in which a day is an extra, an exception or a deadline.</summary>
    [GeneratedRegex(
        @"\b(?:BLACK FRIDAY|CYBER|FULL PASS|ALL DAYS|WEEK-?END|WOCHENEND\w*|IN[CK]L\w*|WITH|AVEC|MIT|EXCEPT|NOT|WITHOUT"
            + @"|SAUF|SANS|HORS|OHNE|AUSSER|UNTIL|BEFORE|AVANT|JUSQU|PARTIR|AB)\b",
        RegexOptions.ExplicitCapture,
        TimeoutMilliseconds
    )]
    private static partial Regex DoubtRegex();

    /// <summary>Matches "Day 2" and "2nd day", but not "2 days" or "1 day 2 adults".</summary>
    [GeneratedRegex(
        $@"\b(?<![0-9][ -])(?:(?:DAYS?|JOURS?|JOURNEE|TAGE?)[ -]?|J){Numbers}"
            + @"|\b(?<number>[0-9]{1,2})(?:ST|ND|RD|TH|ERE?|EME|E|\.) ?(?:DAY|JOUR|JOURNEE|TAG)\b"
            + $@"|(?<=\b(?:DAY|JOUR|TAG) ?[0-9]+[ -]|[0-9]{{4}}[ -])(?:DAY|JOUR|TAG) ?{Numbers}",
        RegexOptions.ExplicitCapture,
        TimeoutMilliseconds
    )]
    private static partial Regex DayNumberRegex();

    [GeneratedRegex(
        $@"\b(?<!\b(?:DAY|JOUR|TAG) ){Numbers}"
            + @"(?: ?(?:OF )?(?<month>[A-Z]{3,})|[./](?<month>[0-9]{1,2})\b(?:[./][0-9]+)?)",
        RegexOptions.ExplicitCapture,
        TimeoutMilliseconds
    )]
    private static partial Regex DayAndMonthRegex();

    [GeneratedRegex(
        $@"\b(?<month>[A-Z]{{3,}})\.? {Numbers}|\b[0-9]{{4}}-(?<month>[0-9]{{2}})-(?<number>[0-9]{{2}})\b",
        RegexOptions.ExplicitCapture,
        TimeoutMilliseconds
    )]
    private static partial Regex MonthAndDayRegex();

    /// <summary>A day, and the position of its words in the name.</summary>
    private sealed record Mention(DateOnly Day, int Start, int End);
}
