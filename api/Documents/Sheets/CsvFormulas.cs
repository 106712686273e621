using System.Buffers;

namespace Actors.Api;

/// <summary>
/// Prevents formula injection in CSV exports by inserting an apostrophe before formula characters such as <c>=</c>.
/// </summary>
/// <remarks>
/// The apostrophe is inserted at the start of a value, and after any separator or line break inside it. For example,
/// <c>a;=1</c> becomes <c>a;'=1</c>, because a spreadsheet that splits at semicolons would start a new cell there.
/// Excel workbooks need no escaping, because their cells are marked as text.
/// </remarks>
public static class CsvFormulas
{
    /// <summary>
    /// The characters that a spreadsheet may treat as a cell separator, in addition to control characters such as tab,
    /// CR and LF.
    /// </summary>
    private const string Separators = ",;|\u060C\u061B\u2028\u2029";

    /// <summary>The characters that start a formula: <c>= + - @</c> and their Unicode variants.</summary>
    private static readonly SearchValues<char> s_formulaCharacters = SearchValues.Create("=+-@＝＋－＠﹦﹢﹣﹫−");

    /// <summary>Escapes a header or a value. The caller still has to quote it.</summary>
    public static string Escape(string value) => Rewrite(value, escape: true);

    /// <summary>Reverses <see cref="Escape"/>, so that importing an export gives the original values.</summary>
    public static string Unescape(string value) => Rewrite(value, escape: false);

    private static string Rewrite(string value, bool escape)
    {
        if (!value.AsSpan().ContainsAny(s_formulaCharacters))
        {
            return value;
        }

        var result = new StringBuilder(value.Length);
        var isCellStart = true;
        foreach (var character in value)
        {
            if (isCellStart && s_formulaCharacters.Contains(character))
            {
                if (escape)
                {
                    result.Append('\'');
                }
                else if (result.Length > 0 && result[^1] == '\'')
                {
                    result.Length--;
                }
            }

            result.Append(character);
            isCellStart = IsSeparator(character) || (isCellStart && IsPadding(character));
        }

        return result.ToString();
    }

    private static bool IsSeparator(char character) =>
        char.IsControl(character) || Separators.Contains(character, StringComparison.Ordinal);

    /// <summary>
    /// Returns whether a formula character after this character still needs escaping. Spreadsheets may strip leading
    /// quotes and white space, and then run the formula. Apostrophes count too, so that the value <c>'=1</c> is
    /// unchanged after escaping and unescaping.
    /// </summary>
    private static bool IsPadding(char character) =>
        character is '"' or '\''
        || char.IsWhiteSpace(character)
        || char.GetUnicodeCategory(character) is UnicodeCategory.Format;
}
