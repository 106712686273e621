using AnyAscii;

namespace Actors;

/// <summary>
/// Normalizes names and labels for comparison. Only letters and digits count. Case, accents and Unicode composition
/// are ignored. <c>web/src/tallying/certificates/names.ts</c> has the same logic, and both are tested against
/// <c>tests/names.json</c>.
/// </summary>
/// <remarks><see cref="string.Normalize()"/> is not used because it does not decompose text without ICU.</remarks>
public static class NameKey
{
    private const int MaxStackLength = 256;
    private const string AccentedCyrillic = "ЁЙЇЎЀЍЃЌ";
    private const string PlainCyrillic = "ЕИІУЕИГК";

    /// <summary>Returns the comparison key of a name. Text without letters or digits is returned trimmed.</summary>
    public static string From(string text)
    {
        var key = text.Length <= MaxStackLength && Ascii.IsValid(text) ? FromAscii(text) : FromAnyScript(text);
        return key.Length > 0 ? key : text.Trim();
    }

    public static bool AreSame(string one, string other) => From(one) == From(other);

    /// <summary>An import computes dozens of keys for each row, so the common case allocates only its result.</summary>
    private static string FromAscii(string text)
    {
        Span<char> key = stackalloc char[text.Length];
        var length = 0;
        foreach (var character in text)
        {
            if (char.IsAsciiLetterOrDigit(character))
            {
                key[length++] = character;
            }
        }

        Ascii.ToUpperInPlace(key[..length], out _);
        return new string(key[..length]);
    }

    private static string FromAnyScript(string text)
    {
        var key = new StringBuilder(text.Length);
        foreach (var character in text.EnumerateRunes())
        {
            if (!Rune.IsLetterOrDigit(character))
            {
                continue;
            }

            var letter = Rune.ToUpperInvariant(character);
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
                var index = AccentedCyrillic.IndexOf(other, StringComparison.Ordinal);
                key.Append(index >= 0 ? PlainCyrillic.AsSpan(index, 1) : other);
            }
        }

        return key.ToString();
    }

    /// <summary>
    /// Returns whether a letter is Latin or Greek, including extended, ligature and full-width forms.
    /// </summary>
    private static bool IsLatinOrGreek(Rune letter) =>
        letter.Value is < 0x400 or (>= 0x1E00 and <= 0x1FFF) or (>= 0xFB00 and <= 0xFB06) or (>= 0xFF10 and <= 0xFF5A);
}
