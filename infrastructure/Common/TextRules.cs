using AnyAscii;

namespace Actors;

/// <summary>Validates and normalises user-supplied text.</summary>
public static class TextRules
{
    public const int MaxNameLength = 200;

    /// <summary>Returns whether the text is 1 to 64 characters from <c>a-z 0-9 - _</c>.</summary>
    public static bool IsSlug(string? text) =>
        text is { Length: >= 1 and <= 64 }
        && text.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-' or '_');

    /// <summary>Derives a slug from a name. For example, "Fête d’été 2027" becomes <c>fete-d-ete-2027</c>.</summary>
    public static string ToSlug(string name)
    {
        var words = string.Concat(
            name.Transliterate().Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : ' ')
        );
        var slug = string.Join('-', words.Split(' ', StringSplitOptions.RemoveEmptyEntries).DefaultIfEmpty("campaign"));
        if (IsSlug(slug))
        {
            return slug;
        }

        // Long names often differ only at the end, so append a hash when truncating to 64 characters.
        var hash = TextHash.ToHex(slug, bytes: 4);
        return $"{slug[..55]}-{hash}";
    }

    /// <summary>Returns whether the text is a single non-blank line of at most 200 characters.</summary>
    public static bool IsValidName(string? text) =>
        text is { Length: <= MaxNameLength } && !string.IsNullOrWhiteSpace(text) && IsSingleLine(text);

    /// <summary>
    /// Returns whether the text shows anything. <c>web/src/tallying/certificates/names.ts</c> has the same rule.
    /// </summary>
    public static bool HasVisibleCharacter(string text) => text.EnumerateRunes().Any(IsVisible);

    /// <summary>Returns whether the text is free of control characters.</summary>
    public static bool IsSingleLine(string text)
    {
        // ContainsAnyInRange boxes its arguments until the JIT has optimised it, which is too late for an import.
        foreach (var character in text)
        {
            if (char.IsControl(character))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns whether the text is free of control characters other than line breaks and tabs.</summary>
    public static bool IsMultilineText(string text) =>
        IsSingleLine(text) || !text.Any(c => char.IsControl(c) && c is not ('\n' or '\r' or '\t'));

    private static bool IsVisible(Rune character)
    {
        // The Hangul fillers and the empty Braille pattern are blank, although they count as letters or symbols.
        var isBlank = character.Value is 0x115F or 0x1160 or 0x2800 or 0x3164 or 0xFFA0;
        return !isBlank
            && (
                Rune.IsLetter(character)
                || Rune.IsNumber(character)
                || Rune.IsPunctuation(character)
                || Rune.IsSymbol(character)
            );
    }
}
