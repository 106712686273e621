using System.Text.RegularExpressions;

namespace Actors.Printing;

/// <summary>Recognises the header of a number by its parts, in any order, declined, abbreviated or joined.</summary>
/// <remarks>
/// A header has a word for whose number it is and a word for a number or a card, as in "Номер профбилета" and
/// "Mitglieds-Nr.". Any further word makes it something else, as in "Дата выдачи профбилета".
/// </remarks>
internal static partial class MemberNumberHeaders
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const int TimeoutMilliseconds = 1_000;

    private const string Adjective = "(ий|ый|ого|ая|ой)";
    private const string Card = "билета?|бил|карт(а|ы|очк[аи])|книжк[аи]|card|carte|ausweis|carn[eé]t?|tarjeta|بطاقة";
    private const string Number = "№|#|n[.]?[°º]|no|nr|n[uú]m(ber|mer|[eé]ro)?|id|номер|ном|(ال)?رقم";
    private const string Filler = @"[\W_]|del?|du|d|la|l|of|s";

    public static bool IsOfMember(string header) => IsNumberOf(MemberRegex(), header);

    public static bool IsOfStudent(string header) => IsNumberOf(StudentRegex(), header);

    /// <summary>Whether it does not say whose number it is. "Номер" can also count the rows, so it comes last.</summary>
    public static bool IsOfAnyCard(string header) => CardRegex().IsMatch(header) && RestRegex().IsMatch(header);

    public static bool IsBareNumber(string header) => header.Equals("номер", StringComparison.OrdinalIgnoreCase);

    private static bool IsNumberOf(Regex owner, string header) =>
        owner.IsMatch(header) && RestRegex().IsMatch(owner.Replace(header, " "));

    [GeneratedRegex(
        $"проф(союзн{Adjective}|союза?)?|членск{Adjective}|члена?|читательск{Adjective}|участника|пользователя"
            + "|membership|member|union|library|adh[eé]rente?|adh[eé]sion|membre|mitglied(er)?|bibliothek"
            + "|soci[oa]|afiliad[oa]|miembro|(ال)?عضو(ية)?",
        Options,
        TimeoutMilliseconds
    )]
    private static partial Regex MemberRegex();

    [GeneratedRegex(
        $"студ(енческ{Adjective}|ента|ака)?|зач[её]т(н{Adjective}|ки)|student(en)?|[eé]tudiante?|matrikel|studierenden"
            + "|estudiante|matr[ií]cula|(ال)?طالب|(ال)?جامعي",
        Options,
        TimeoutMilliseconds
    )]
    private static partial Regex StudentRegex();

    [GeneratedRegex(Card, Options, TimeoutMilliseconds)]
    private static partial Regex CardRegex();

    [GeneratedRegex(
        $"^({Filler})*({Number}|{Card})({Number}|{Card}|{Filler})*$",
        Options | RegexOptions.NonBacktracking
    )]
    private static partial Regex RestRegex();
}
