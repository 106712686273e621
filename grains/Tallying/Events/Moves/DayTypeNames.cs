using System.Text.RegularExpressions;

namespace Actors.Tallying.Events;

/// <summary>Keeps names such as "Friday pass", "16 March" and "Day 2" true when ticket types move.</summary>
internal static class DayTypeNames
{
    /// <summary>Returns the moved types with their new names. Both rules list the types in the same order.</summary>
    public static ImmutableArray<TicketType> Update(EntryRules before, EntryRules after)
    {
        ImmutableArray<TicketType> renamed =
        [
            .. before.Types.Zip(after.Types, (former, moved) => Rename(former, moved, before, after)),
        ];

        // Imports find a type by its name, so two types must not end up with the same.
        return CountNames(renamed) < CountNames(after.Types) ? after.Types : renamed;
    }

    private static int CountNames(ImmutableArray<TicketType> types) =>
        types.Select(type => type.Name ?? type.Id).Distinct(StringComparer.OrdinalIgnoreCase).Count();

    private static TicketType Rename(TicketType former, TicketType moved, EntryRules before, EntryRules after)
    {
        if (former.Windows is not { Length: > 0 } formerWindows || moved.Windows is not { Length: > 0 } windows)
        {
            return moved;
        }

        var formerDays = ListDays(formerWindows, before);
        var days = ListDays(windows, after);
        var pairs =
            formerDays.Length == days.Length
                ? formerDays.Zip(days)
                : [(formerDays[0], days[0]), (formerDays[^1], days[^1])];
        var name = former.Name ?? former.Id;
        var week = DayNames.FindAbbreviations(name, formerDays[0], formerDays[^1]);
        var replacements = pairs
            .SelectMany(pair => ListNames(pair.Item1, before.Event, week).Zip(ListNames(pair.Item2, after.Event, week)))
            .Where(names => names.First.Length > 0 && names.Second.Length > 0)
            // People write "1 mai" as well as "1er mai".
            .SelectMany(names =>
                new[] { names, names with { First = names.First.Replace("1er", "1", StringComparison.Ordinal) } }
            )
            .DistinctBy(names => names.First, StringComparer.OrdinalIgnoreCase)
            .ToDictionary(names => names.First, names => names.Second, StringComparer.OrdinalIgnoreCase);
        var updated = Replace(name, replacements);
        return string.Equals(updated, name, StringComparison.OrdinalIgnoreCase) ? moved : moved with { Name = updated };
    }

    /// <summary>Replaces whole words in one pass, so that "Friday and Saturday" does not become two Sundays.</summary>
    private static string Replace(string name, Dictionary<string, string> replacements)
    {
        var found = replacements
            .Keys.Where(text => name.Contains(text, StringComparison.OrdinalIgnoreCase))
            .OrderByDescending(text => text.Length)
            .Select(Regex.Escape)
            .ToList();
        if (found.Count == 0)
        {
            return name;
        }

        return Regex.Replace(
            name,
            $@"\b(?:{string.Join('|', found)})\b",
            match => CopyCase(match.Value, replacements.GetValueOrDefault(match.Value, match.Value)),
            RegexOptions.IgnoreCase | RegexOptions.NonBacktracking
        );
    }

    private static string CopyCase(string model, string text)
    {
        if (!model.Any(char.IsLower))
        {
            return text.ToUpperInvariant();
        }

        return (char.IsUpper(model[0]) ? char.ToUpperInvariant(text[0]) : char.ToLowerInvariant(text[0])) + text[1..];
    }

    private static DateOnly[] ListDays(TimeWindow[] windows, EntryRules rules) =>
        [.. windows.Select(window => DayRange.Of(window, rules)).SelectMany(days => new[] { days.From, days.To })];

    /// <summary>Lists the ways to name a day, always in the same order. One that does not apply is empty.</summary>
    private static IEnumerable<string> ListNames(DateOnly day, EventDetails details, string[]? abbreviations)
    {
        var number = Array.IndexOf(EventDays.List(details), day) + 1;
        yield return day.ToString("O", CultureInfo.InvariantCulture);
        var shortDate = day.ToString("d MMM", CultureInfo.InvariantCulture);
        yield return day.ToString("MMM d", CultureInfo.InvariantCulture);
        foreach (var language in Languages.All)
        {
            string?[] weekdays = [day.ToString("dddd", language.Culture), abbreviations?[(int)day.DayOfWeek]];
            var date = language.FormatDay(day);
            yield return language.FormatLongDate(day);
            yield return language.FormatDate(day);
            foreach (var weekday in weekdays.OfType<string>())
            {
                yield return $"{weekday} {date}";
                yield return $"{weekday} {shortDate}";
                yield return $"{weekday} {language.FormatDayOfMonth(day)}";
                yield return weekday;
            }

            yield return language.FormatDayWithYear(day);
            yield return date;
            yield return shortDate;
            yield return number > 0 ? language.L("Day {number}", number) : "";
        }
    }
}
