using System.Text.RegularExpressions;

namespace Actors.Printing;

/// <summary>Recognises the headers of limits and of a membership's end by their parts, in any order.</summary>
/// <remarks>
/// A header has one word of each of two kinds, as "Monthly print quota" and "Monatslimit" do. Any unknown word makes
/// it something else, as in "Monthly loan limit".
/// </remarks>
internal static partial class MemberTermsHeaders
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const int TimeoutMilliseconds = 1_000;

    private const string Limit =
        "limite?|límite|quota|allowance|max(imum)?|plafond|kontingent|cuota|cupo|лимит|квота|(ال)?حد|(ال)?حصة";
    private const string Sheets =
        "sheets?|pages?|feuilles?|bl[aä]tt(er)?|seiten|hojas|p[aá]ginas|листов|страниц|(ال)?أوراق|(ال)?صفحات";
    private const string Rate = "/|per|par|pro|por|al|в|في";
    private const string Printing = "print(ing|s)?|impressions?|druck|impresi[oó]n|печати|(ال)?طباعة";
    private const string Filler = @"[\W_]|a|of|s|del?|du|d|la|l|im|на";
    private const string End =
        "expir(y|ation|es|e)|ends?|until|fin|[eé]ch[eé]ance|ablauf|ende|gültig bis|bis|caducidad|vencimiento"
        + "|окончания|окончание|срок действия|действия|срок|انتهاء";
    private const string Date = "date|datum|fecha|дата|تاريخ|on|valid|validit[eé]";

    public static bool IsMonthlyLimit(string header) => IsLimitPer(MonthRegex(), header);

    public static bool IsDailyLimit(string header) => IsLimitPer(DayRegex(), header);

    public static bool IsEndOfMembership(string header) =>
        MembershipRegex().IsMatch(header) && EndRegex().IsMatch(MembershipRegex().Replace(header, " "));

    private static bool IsLimitPer(Regex period, string header) =>
        period.IsMatch(header) && LimitRegex().IsMatch(period.Replace(header, " "));

    [GeneratedRegex(
        "month(ly)?|mensuel(le)?s?|mois|monat(lich(es?|er)?)?|mensual(es)?|mes|(еже)?месячн(ый|ая)|месяц|(ال)?شهر(ية?)?",
        Options,
        TimeoutMilliseconds
    )]
    private static partial Regex MonthRegex();

    [GeneratedRegex(
        "daily|day|quotidien(ne)?s?|journali(er|ère)|jour|täglich(es?|er)?|tag(es)?|diari[oa]s?|d[ií]a"
            + "|(еже)?дневн(ой|ый|ая)|суточн(ый|ая)|день|сутки|(ال)?يوم(ية?)?",
        Options,
        TimeoutMilliseconds
    )]
    private static partial Regex DayRegex();

    /// <summary>Sheets alone, as in "Monthly pages", may be what was printed. They count only as a rate.</summary>
    [GeneratedRegex(
        $@"^({Sheets}|{Printing}|{Rate}|{Filler})*({Limit}|({Sheets})[\s_]*({Rate}))"
            + $"({Limit}|{Sheets}|{Printing}|{Rate}|{Filler})*$",
        Options | RegexOptions.NonBacktracking
    )]
    private static partial Regex LimitRegex();

    [GeneratedRegex(
        "membership|member|account|card|subscription|adh[eé]sion|abonnement|inscription|carte|mitgliedschaft|ausweis"
            + "|carn[eé]t?|tarjeta|inscripci[oó]n|членства|билета|карты|العضوية|الاشتراك|البطاقة",
        Options,
        TimeoutMilliseconds
    )]
    private static partial Regex MembershipRegex();

    [GeneratedRegex($"^({Date}|{Filler})*({End})({End}|{Date}|{Filler})*$", Options | RegexOptions.NonBacktracking)]
    private static partial Regex EndRegex();
}
