using AnyAscii;

namespace Actors.Migrations;

/// <summary>How version 2.1 compared names and keys: without case, accents, spaces and punctuation.</summary>
internal static class ComparisonKey
{
    private const string AccentedCyrillic = "ЁЙЇЎЀЍЃЌ";
    private const string PlainCyrillic = "ЕИІУЕИГК";

    public static string From(string text)
    {
        var key = new StringBuilder(text.Length);
        foreach (var character in text.EnumerateRunes().Where(Rune.IsLetterOrDigit))
        {
            key.Append(Simplify(Rune.ToUpperInvariant(character)));
        }

        return key.Length > 0 ? key.ToString() : text.Trim();
    }

    private static string Simplify(Rune letter)
    {
        var text = letter.ToString();
        if (letter.IsAscii)
        {
            return text;
        }

        if (IsLatinOrGreek(letter))
        {
            return string.Concat(text.Transliterate().ToUpperInvariant().Where(char.IsAsciiLetterOrDigit));
        }

        var index = AccentedCyrillic.IndexOf(text, StringComparison.Ordinal);
        return index >= 0 ? PlainCyrillic[index].ToString() : text;
    }

    private static bool IsLatinOrGreek(Rune letter) =>
        letter.Value is < 0x400 or (>= 0x1E00 and <= 0x1FFF) or (>= 0xFB00 and <= 0xFB06) or (>= 0xFF10 and <= 0xFF5A);
}
