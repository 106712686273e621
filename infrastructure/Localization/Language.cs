using System.Text.RegularExpressions;
using NGettext.Plural;

namespace Actors.Localization;

/// <summary>
/// A language and its catalog from <c>locales/</c>. It translates texts and formats dates and numbers. A text that the
/// catalog lacks is returned in English.
/// </summary>
/// <remarks>
/// <see cref="L"/>, <see cref="N"/> and <see cref="P"/> correspond to the gettext functions gettext, ngettext and
/// pgettext. See <see cref="LocalizableTexts"/> for how to write texts and placeholders.
/// </remarks>
public sealed partial class Language
{
    private const string CountPlaceholder = "{count}";

    private readonly PoFile _catalog;
    private readonly IPluralRule _pluralRule;
    private readonly string _shortDayPattern;
    private readonly string _dayWithYearPattern;
    private readonly string[] _consoleAreas;

    /// <param name="code">The BCP 47 tag, such as <c>de</c> or <c>pt-BR</c>.</param>
    /// <param name="catalog">The content of a PO file.</param>
    internal Language(string code, TextReader catalog)
    {
        _catalog = new PoFile(catalog);
        var pluralRules = new AstPluralRuleGenerator();
        pluralRules.SetPluralRuleText(_catalog.FindHeader("Plural-Forms") ?? "nplurals=2; plural=(n != 1);");
        _pluralRule = pluralRules.CreateRule(CultureInfo.InvariantCulture);

        Code = code;
        _consoleAreas = _catalog.FindHeader("X-Console-Areas")?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];
        Culture = LanguageCulture.Create(this);
        _shortDayPattern = LanguageCulture.GetPattern(this, TranslatableIn(".NET format of a day", "d MMM"));
        _dayWithYearPattern = LanguageCulture.GetPattern(this, TranslatableIn(".NET format of a day", "d MMMM yyyy"));
    }

    /// <summary>The language of the source texts.</summary>
    public static Language English { get; } = new("en", TextReader.Null);

    /// <summary>The BCP 47 tag, which is the name of the catalog file.</summary>
    public string Code { get; }

    /// <summary>Whether the language is written from right to left.</summary>
    public bool IsRightToLeft => Code.Split('-')[0] is "ar" or "ckb" or "dv" or "fa" or "he" or "ps" or "ur" or "yi";

    /// <summary>The value of HTML's <c>dir</c> attribute.</summary>
    public string Direction => IsRightToLeft ? "rtl" : "ltr";

    /// <summary>The name of the language in that language, such as "Deutsch".</summary>
    public string Name => P("name of this language", "English");

    /// <summary>The number and date formats of this language, for use in <c>ToString</c>.</summary>
    public CultureInfo Culture { get; }

    /// <summary>
    /// Returns whether the <c>X-Console-Areas</c> header covers a part of the console, such as <c>console/print</c>.
    /// With <c>console/*</c>, any part is enough. Every language covers the public texts.
    /// </summary>
    public bool IsOfferedIn(string area) =>
        this == English
        || _consoleAreas.Any(listed =>
            area == listed
            || area.StartsWith(listed + "/", StringComparison.Ordinal)
            || (
                area.EndsWith("/*", StringComparison.Ordinal) && listed.StartsWith(area[..^1], StringComparison.Ordinal)
            )
        );

    /// <summary>Translates a text.</summary>
    public string L(string english, params object?[] values) => Translate(new LocalizableText(english, values));

    /// <summary>Translates a text with plural forms.</summary>
    public string N(string singular, string plural, long count, params object?[] values) =>
        Translate(new LocalizableText(singular, values) { EnglishPlural = plural, Count = count });

    /// <summary>Translates an English text that has several meanings. The context says which one is meant.</summary>
    public string P(string context, string english, params object?[] values) =>
        Translate(new LocalizableText(english, values) { Context = context });

    public string Translate(LocalizableText text) => Fill(text, isolatesValues: true);

    /// <summary>Translates a text that programs may compare or store, so its values get no direction marks.</summary>
    public string TranslatePlain(LocalizableText text) => Fill(text, isolatesValues: false);

    /// <summary>Keeps a value in order inside a text. Placeholders get this without asking.</summary>
    public string Isolate(string value) => BidiText.Isolate(value, IsRightToLeft);

    /// <summary>Joins two formatted times. The start comes first in reading order, as in a range of days.</summary>
    public string JoinTimes(string start, string end)
    {
        // A right-to-left isolate, with a word joiner that keeps the range on one line.
        return IsRightToLeft ? $"\u2067{start}–\u2060{end}\u2069" : $"{start}–{end}";
    }

    /// <summary>Joins a formatted date and a formatted time or range of times.</summary>
    public string JoinDateAndTime(string date, string time) => P("date with a time", "{date}, {time}", date, time);

    /// <summary>Formats a whole number with thousands separators.</summary>
    public string FormatNumber(long number) => number.ToString("N0", Culture);

    /// <summary>Formats a date in its short form, such as "3 Mar 2027" or "03/03/2027".</summary>
    public string FormatDate(DateOnly date) => date.ToString("d", Culture);

    /// <summary>Returns the month of a day as a heading, such as "Janvier 2027".</summary>
    public string FormatMonthTitle(DateOnly day) => Culture.TextInfo.ToTitleCase(day.ToString("MMMM yyyy", Culture));

    /// <summary>Formats a date with the names of its day and month, such as "Wednesday 3 March 2027".</summary>
    public string FormatLongDate(DateOnly date) => WithOrdinalDay(date.ToString("D", Culture));

    /// <summary>Formats a day with the abbreviation of its month, such as "3 Mar".</summary>
    public string FormatShortDay(DateOnly date) => WithOrdinalDay(date.ToString(_shortDayPattern, Culture));

    /// <summary>Formats a day with the name of its month, such as "3 March".</summary>
    public string FormatDay(DateOnly date) => WithOrdinalDay(date.ToString("M", Culture));

    /// <summary>Formats a day with the name of its month and its year, such as "3 March 2027".</summary>
    public string FormatDayWithYear(DateOnly date) => WithOrdinalDay(date.ToString(_dayWithYearPattern, Culture));

    /// <summary>Formats the day of the month. Some languages use an ordinal number, such as "16." in German.</summary>
    public string FormatDayOfMonth(DateOnly date) => WithOrdinalDay(P("day of the month", "{day}", date.Day));

    /// <summary>Formats a time of day without seconds.</summary>
    public string FormatTime(TimeOnly time) => time.ToString("t", Culture);

    /// <summary>Formats the time of day at which something ends. Midnight is "24:00".</summary>
    public string FormatEndTime(TimeOnly time) => time == TimeOnly.MinValue ? "24:00" : FormatTime(time);

    /// <summary>Formats an exclusive end. For midnight, it is only the date of the day that ends.</summary>
    public string FormatEnd(DateTimeOffset end, TimeZoneInfo zone)
    {
        var local = zone.ToLocalTime(end);
        return zone.FindDayEndingAt(end) is { } day
            ? FormatDate(day)
            : $"{FormatDate(DateOnly.FromDateTime(local))} {FormatTime(TimeOnly.FromDateTime(local))}";
    }

    public override string ToString() => Code;

    private string Fill(LocalizableText text, bool isolatesValues)
    {
        var template = SelectTemplate(text);
        if (text is { Values.Count: 0, EnglishPlural: null })
        {
            return template;
        }

        // Replace all placeholders in one pass, so that braces inside a value are never treated as a placeholder.
        var values = BindValues(text, isolatesValues);
        return PlaceholderRegex().Replace(template, match => values.GetValueOrDefault(match.Value, match.Value));
    }

    private string SelectTemplate(LocalizableText text)
    {
        var forms = _catalog.FindTranslation(text.Context, text.English);
        if (text.EnglishPlural is null)
        {
            return forms?[0] ?? text.English;
        }

        var english = text.Count == 1 ? text.English : text.EnglishPlural;
        return forms?.ElementAtOrDefault(_pluralRule.Evaluate(Math.Abs(text.Count))) ?? english;
    }

    private Dictionary<string, string> BindValues(LocalizableText text, bool isolatesValues)
    {
        var bound = new Dictionary<string, string>(StringComparer.Ordinal);
        if (text.EnglishPlural is not null)
        {
            bound[CountPlaceholder] = FormatNumber(text.Count);
        }

        var placeholders = PlaceholderRegex()
            .Matches(text.EnglishPlural ?? text.English)
            .Select(match => match.Value)
            .Except(bound.Keys, StringComparer.Ordinal)
            .ToList();
        foreach (var (placeholder, value) in placeholders.Zip(text.Values))
        {
            var formatted = value is LocalizableText inner
                ? Fill(inner, isolatesValues)
                : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";

            // The placeholder of an email template is isolated when it is filled.
            bound[placeholder] = !isolatesValues || formatted is ['{', .., '}'] ? formatted : Isolate(formatted);
        }

        return bound;
    }

    /// <summary>French writes the first day of a month as "1er", which no date pattern can express.</summary>
    private string WithOrdinalDay(string date) =>
        Code is "fr" ? string.Join(' ', date.Split(' ').Select(word => word is "1" ? "1er" : word)) : date;

    [GeneratedRegex(@"\{[A-Za-z][A-Za-z0-9]*\}", RegexOptions.NonBacktracking)]
    private static partial Regex PlaceholderRegex();
}
