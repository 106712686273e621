namespace Actors.Tallying.Doors;

/// <summary>Builds the words by which a phone finds a ticket.</summary>
/// <remarks>
/// Only ASCII is normalised here. The phone normalises the other characters with the function that it applies to typed
/// text, because .NET cannot decompose text without ICU.
/// </remarks>
public static class SearchWords
{
    public const int MaxLength = 300;

    private const char Separator = ' ';

    /// <summary>Returns the words of all values, each preceded by a space, cut at <see cref="MaxLength"/>.</summary>
    public static string From(ImmutableArray<TextPair> data)
    {
        var words = new StringBuilder(capacity: 64);
        foreach (var pair in data)
        {
            EndWord(words);
            foreach (var character in pair.Value)
            {
                if (!char.IsAscii(character))
                {
                    words.Append(character);
                }
                else if (char.IsAsciiLetterOrDigit(character))
                {
                    words.Append(char.ToLowerInvariant(character));
                }
                else
                {
                    EndWord(words);
                }
            }
        }

        words.Length = Math.Min(words.Length, MaxLength);
        while (words.Length > 0 && (words[^1] == Separator || char.IsHighSurrogate(words[^1])))
        {
            words.Length--;
        }

        return words.ToString();
    }

    private static void EndWord(StringBuilder words)
    {
        if (words.Length == 0 || words[^1] != Separator)
        {
            words.Append(Separator);
        }
    }
}
