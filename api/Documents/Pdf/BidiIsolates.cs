namespace Actors.Api.Pdf;

/// <summary>Finds the isolates (U+2066 to U+2069) that keep a value's own direction inside a sentence.</summary>
internal static class BidiIsolates
{
    private const char LeftToRightMark = '\u200E';
    private const char RightToLeftMark = '\u200F';
    private const char ArabicLetterMark = '\u061C';
    private const char LeftToRight = '\u2066';
    private const char RightToLeft = '\u2067';
    private const char FirstStrong = '\u2068';
    private const char End = '\u2069';

    public static bool IsStart(Rune character) => character.Value is LeftToRight or RightToLeft or FirstStrong;

    /// <summary>Returns whether a character only controls direction, and is neither drawn nor extracted.</summary>
    public static bool IsControl(char character) =>
        character is (>= LeftToRight and <= End) or LeftToRightMark or RightToLeftMark or ArabicLetterMark;

    /// <summary>Returns the index of the character that ends an isolate, or the text's length (BD9).</summary>
    public static int FindEnd(ReadOnlySpan<Rune> text, int start)
    {
        var depth = 0;
        for (var index = start; index < text.Length; index++)
        {
            depth += IsStart(text[index]) ? 1 : 0;
            depth -= text[index].Value == End ? 1 : 0;
            if (depth == 0)
            {
                return index;
            }
        }

        return text.Length;
    }

    /// <summary>Returns the direction of the isolate that starts at an index (X5a to X5c).</summary>
    public static bool IsRightToLeft(ReadOnlySpan<Rune> text, int start) =>
        text[start].Value == FirstStrong
            ? Bidi.StartsRightToLeft(text[(start + 1)..FindEnd(text, start)])
            : text[start].Value == RightToLeft;

    /// <summary>Makes each line keep its paragraph's direction, and reopen the isolates that a break divided.</summary>
    public static List<string> CarryAcross(List<string> lines, bool isDocumentRightToLeft)
    {
        Rune[] paragraph = [.. string.Concat(lines).EnumerateRunes()];
        var isRightToLeft = Bidi.IsRightToLeft(paragraph, isDocumentRightToLeft);
        var mark = isRightToLeft ? RightToLeftMark : LeftToRightMark;
        var result = new List<string>();
        var open = new StringBuilder();
        var index = 0;
        foreach (var line in lines)
        {
            var reopened = $"{open}{line}";
            var needsMark = Bidi.IsRightToLeft([.. reopened.EnumerateRunes()], isDocumentRightToLeft) != isRightToLeft;
            result.Add(needsMark ? $"{mark}{reopened}" : reopened);
            foreach (var character in line.EnumerateRunes())
            {
                if (IsStart(character))
                {
                    open.Append(IsRightToLeft(paragraph, index) ? RightToLeft : LeftToRight);
                }
                else if (character.Value == End && open.Length > 0)
                {
                    open.Length--;
                }

                index++;
            }
        }

        return result;
    }
}
