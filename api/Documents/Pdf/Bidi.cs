namespace Actors.Api.Pdf;

/// <summary>
/// Orders text that mixes left-to-right and right-to-left scripts. It implements the Unicode Bidirectional Algorithm
/// (UAX #9) for one line without explicit embeddings or overrides. The comments name the rules of that standard.
/// </summary>
internal static class Bidi
{
    private const string OpeningBrackets = "([{";
    private const string ClosingBrackets = ")]}";

    /// <summary>Deeper isolates are ignored, which limits the work for hostile text.</summary>
    private const int MaxLevel = 12;

    private static readonly uint s_arabic = HarfBuzz.ToTag("Arab");

    private enum Kind
    {
        Neutral,
        Left,
        Right,
        ArabicLetter,
        Number,
        ArabicNumber,
        Sign,
        Separator,
        Terminator,
    }

    /// <summary>Returns the embedding level of each character. Odd levels run from right to left.</summary>
    /// <param name="text">The first character of each grapheme cluster, so that marks follow their base (W1).</param>
    public static int[] GetLevels(Rune[] text, bool isDocumentRightToLeft = false)
    {
        var levels = new int[text.Length];
        Resolve(text, levels, IsRightToLeft(text, isDocumentRightToLeft) ? 1 : 0);
        return levels;
    }

    /// <summary>
    /// Returns the direction of a paragraph. In a right-to-left document, text with isolates is a translated sentence,
    /// which may start with a Latin word or consist only of values. One that fell back to English runs from the left.
    /// </summary>
    public static bool IsRightToLeft(Rune[] text, bool isDocumentRightToLeft)
    {
        if (!isDocumentRightToLeft || !Array.Exists(text, BidiIsolates.IsStart))
        {
            return StartsRightToLeft(text);
        }

        var directions = ListLetterDirections(text);
        return directions.Count == 0 || directions.Contains(Kind.Right);
    }

    /// <summary>Returns the direction of the first letter outside isolates (P2, P3).</summary>
    public static bool StartsRightToLeft(ReadOnlySpan<Rune> text) => ListLetterDirections(text) is [Kind.Right, ..];

    public static bool IsRightToLeftLetter(Rune character) => Classify(character) is Kind.Right or Kind.ArabicLetter;

    /// <summary>Rearranges runs of text from reading order to their order from left to right (L2).</summary>
    public static void Reorder<T>(List<T> runs, Func<T, int> getLevel)
    {
        for (var level = runs.Select(getLevel).DefaultIfEmpty().Max(); level > 0; level--)
        {
            var start = 0;
            for (var end = 0; end <= runs.Count; end++)
            {
                if (end == runs.Count || getLevel(runs[end]) < level)
                {
                    runs.Reverse(start, end - start);
                    start = end + 1;
                }
            }
        }
    }

    /// <summary>Lists the directions of the letters outside isolates.</summary>
    private static List<Kind> ListLetterDirections(ReadOnlySpan<Rune> text)
    {
        var directions = new List<Kind>();
        var index = 0;
        while (index < text.Length)
        {
            var kind = Classify(text[index]);
            if (kind is Kind.Left or Kind.Right or Kind.ArabicLetter)
            {
                directions.Add(ToDirection(kind));
            }

            index = BidiIsolates.IsStart(text[index]) ? BidiIsolates.FindEnd(text, index) : index + 1;
        }

        return directions;
    }

    /// <summary>Resolves each isolate separately. The text around it sees only its two neutral ends (X10).</summary>
    private static void Resolve(Rune[] text, Span<int> levels, int level)
    {
        var outside = new List<int>();
        var index = 0;
        while (index < text.Length)
        {
            outside.Add(index);
            var next = index + 1;
            if (level < MaxLevel && BidiIsolates.IsStart(text[index]))
            {
                var end = BidiIsolates.FindEnd(text, index);
                var keepsDirection = BidiIsolates.IsRightToLeft(text, index) == int.IsOddInteger(level);
                Resolve(text[next..end], levels[next..end], level + (keepsDirection ? 2 : 1));
                next = end;
            }

            index = next;
        }

        var characters = outside.ConvertAll(position => text[position]);
        var kinds = characters.Select(Classify).ToArray();
        var line = int.IsOddInteger(level) ? Kind.Right : Kind.Left;
        ResolveNumbers(kinds, line);
        ResolveBrackets(characters, kinds, line);
        ResolveNeutrals(kinds, line);

        // I1, I2
        foreach (var (position, kind) in outside.Zip(kinds))
        {
            levels[position] = kind switch
            {
                _ when kind == line => level,
                Kind.Number or Kind.ArabicNumber when line == Kind.Left => level + 2,
                _ => level + 1,
            };
        }
    }

    private static Kind Classify(Rune character) =>
        character.Value switch
        {
            (>= '0' and <= '9') or (>= 0x6F0 and <= 0x6F9) => Kind.Number,
            (>= 0x660 and <= 0x669) or 0x66B or 0x66C => Kind.ArabicNumber,
            '+' or '-' or '−' => Kind.Sign,
            ',' or '.' or '/' or ':' or 0xA0 or 0x60C or 0x202F => Kind.Separator,
            '#' or '$' or '%' or '°' or '€' or '£' or '¥' or 0x66A => Kind.Terminator,
            0x200E => Kind.Left,
            0x200F or 0x5BE or 0x5F3 or 0x5F4 => Kind.Right,
            0x61B or 0x61C or 0x61F or 0x640 or 0x6D4 => Kind.ArabicLetter,
            _ => Rune.IsLetterOrDigit(character) ? ClassifyLetter(character) : Kind.Neutral,
        };

    private static Kind ClassifyLetter(Rune letter)
    {
        var script = HarfBuzz.GetScript(letter);
        if (script == s_arabic)
        {
            return Kind.ArabicLetter;
        }

        return HarfBuzz.GetDirection(script) == HarfBuzz.RightToLeft ? Kind.Right : Kind.Left;
    }

    private static void ResolveNumbers(Kind[] kinds, Kind line)
    {
        // W2, W3
        ChangeNumbersAfter(Kind.ArabicLetter, Kind.ArabicNumber, kinds, line);
        kinds.AsSpan().Replace(Kind.ArabicLetter, Kind.Right);

        // W4
        for (var i = 1; i < kinds.Length - 1; i++)
        {
            var joins =
                (kinds[i - 1], kinds[i])
                is
                    (Kind.Number, Kind.Sign or Kind.Separator)
                    or
                    (Kind.ArabicNumber, Kind.Separator);
            if (joins && kinds[i + 1] == kinds[i - 1])
            {
                kinds[i] = kinds[i - 1];
            }
        }

        // W5
        for (var i = 1; i < kinds.Length; i++)
        {
            if (kinds[i] == Kind.Terminator && kinds[i - 1] == Kind.Number)
            {
                kinds[i] = Kind.Number;
            }
        }

        for (var i = kinds.Length - 2; i >= 0; i--)
        {
            if (kinds[i] == Kind.Terminator && kinds[i + 1] == Kind.Number)
            {
                kinds[i] = Kind.Number;
            }
        }

        // W6, W7
        kinds.AsSpan().Replace(Kind.Sign, Kind.Neutral);
        kinds.AsSpan().Replace(Kind.Separator, Kind.Neutral);
        kinds.AsSpan().Replace(Kind.Terminator, Kind.Neutral);
        ChangeNumbersAfter(Kind.Left, Kind.Left, kinds, line);
    }

    private static void ChangeNumbersAfter(Kind letter, Kind replacement, Kind[] kinds, Kind line)
    {
        var previousLetter = line;
        for (var i = 0; i < kinds.Length; i++)
        {
            if (kinds[i] is Kind.Left or Kind.Right or Kind.ArabicLetter)
            {
                previousLetter = kinds[i];
            }
            else if (kinds[i] == Kind.Number && previousLetter == letter)
            {
                kinds[i] = replacement;
            }
        }
    }

    /// <summary>Gives both brackets of a pair the same direction (N0).</summary>
    private static void ResolveBrackets(IReadOnlyList<Rune> text, Kind[] kinds, Kind line)
    {
        foreach (var (open, close) in FindBracketPairs(text))
        {
            var inside = GetDirections(kinds[open..close]).ToList();
            if (inside.Count > 0)
            {
                var direction = inside.Contains(line) ? line : GetDirections(kinds[..open]).LastOrDefault(line);
                kinds[open] = direction;
                kinds[close] = direction;
            }
        }
    }

    private static List<(int Open, int Close)> FindBracketPairs(IReadOnlyList<Rune> text)
    {
        var pairs = new List<(int Open, int Close)>();
        var unclosed = new List<int>();
        foreach (var (index, character) in text.Index().Where(entry => entry.Item.IsAscii))
        {
            var type = ClosingBrackets.IndexOf((char)character.Value, StringComparison.Ordinal);
            var match = type < 0 ? -1 : unclosed.FindLastIndex(open => text[open].Value == OpeningBrackets[type]);
            if (match >= 0)
            {
                pairs.Add((unclosed[match], index));
                unclosed.RemoveRange(match, unclosed.Count - match);
            }
            else if (OpeningBrackets.Contains((char)character.Value, StringComparison.Ordinal))
            {
                unclosed.Add(index);
            }
        }

        pairs.Sort();
        return pairs;
    }

    /// <summary>Gives spaces and punctuation the direction of both neighbours, else that of the line (N1, N2).</summary>
    private static void ResolveNeutrals(Kind[] kinds, Kind line)
    {
        var before = line;
        var start = 0;
        for (var end = 0; end <= kinds.Length; end++)
        {
            if (end == kinds.Length || kinds[end] != Kind.Neutral)
            {
                var after = end == kinds.Length ? line : ToDirection(kinds[end]);
                kinds.AsSpan(start..end).Fill(before == after ? before : line);
                before = after;
                start = end + 1;
            }
        }
    }

    private static IEnumerable<Kind> GetDirections(Kind[] kinds) =>
        kinds.Where(kind => kind != Kind.Neutral).Select(ToDirection);

    /// <summary>Numbers affect their neighbours like right-to-left letters.</summary>
    private static Kind ToDirection(Kind kind) => kind == Kind.Left ? Kind.Left : Kind.Right;
}
