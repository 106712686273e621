using AnyAscii;

namespace Actors;

/// <summary>
/// How names and labels are compared: by letters and digits alone, without case and accents, composed or not.
/// Pages do the same in <c>web/src/shared/names.ts</c>; <c>tests/names.json</c> holds both to the same answers.
/// </summary>
/// <remarks>The programs run without ICU, where <see cref="string.Normalize()"/> decomposes nothing.</remarks>
internal static class NameKey
{
    private const string MarkedCyrillic = "ЁЙЇЎЀЍЃЌ";
    private const string PlainCyrillic = "ЕИІУЕИГК";

    /// <summary>What is equal for two spellings of a name; a text without letters and digits is its own key.</summary>
    public static string Of(string text)
    {
        var key = new StringBuilder(text.Length);
        foreach (var letter in text.EnumerateRunes().Where(Rune.IsLetterOrDigit).Select(Rune.ToUpperInvariant))
        {
            if (letter.IsAscii)
            {
                key.Append((char)letter.Value);
            }
            else if (IsLatinOrGreek(letter))
            {
                key.AppendJoin(
                    "",
                    letter.ToString().Transliterate().ToUpperInvariant().Where(char.IsAsciiLetterOrDigit)
                );
            }
            else
            {
                var other = letter.ToString();
                key.Append(
                    MarkedCyrillic.IndexOf(other, StringComparison.Ordinal) is >= 0 and var at
                        ? PlainCyrillic.AsSpan(at, 1)
                        : other
                );
            }
        }

        return key.Length > 0 ? key.ToString() : text.Trim();
    }

    public static bool AreSame(string one, string other) => Of(one) == Of(other);

    /// <summary>With their extensions, ligatures and full-width forms.</summary>
    private static bool IsLatinOrGreek(Rune letter) =>
        letter.Value is < 0x400 or (>= 0x1E00 and <= 0x1FFF) or (>= 0xFB00 and <= 0xFB06) or (>= 0xFF10 and <= 0xFF5A);
}
