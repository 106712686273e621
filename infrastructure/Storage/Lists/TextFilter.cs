using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Actors.Storage;

/// <summary>
/// Rules out the rows that cannot contain some <see cref="SearchWord"/>s, inside the query, so that a search which no
/// index serves does not have to decode every row. It passes too many rows rather than too few, so the caller must
/// still test those that it gets. On PostgreSQL, it passes all rows.
/// </summary>
/// <remarks>
/// A word passes if it occurs in the <see cref="NameKey"/> of the text, read as plain text or as JSON. A match may skip
/// whole words of the text. For example, "adalovelace" passes <c>{"first":"Ada","last":"Lovelace"}</c>.
/// <para>
/// The algorithm is Shift-And (bitap), which tracks each letter of each word in one bit. Its tables are passed as a
/// parameter, so the SQL function has no state.
/// </para>
/// </remarks>
public sealed class TextFilter
{
    internal const string FunctionName = "passes_text_filter";

    private const int MaxLetters = 64;
    private const int AsciiSlots = 128;

    /// <summary>Letters of other scripts share the slots above ASCII. A collision only passes a further row.</summary>
    private const int Slots = 256;

    // The layout of the parameter: three tables with a mask for each slot, and three single masks.
    private const int Advances = 0;
    private const int Stays = Slots;
    private const int Resumes = 2 * Slots;
    private const int FirstLetters = 3 * Slots;
    private const int LastLetters = FirstLetters + 1;
    private const int NeedsAll = LastLetters + 1;

    /// <summary>The keys of the characters up to Arabic, each computed at its first use.</summary>
    private static readonly string?[] s_keys = new string?[0x800];

    private TextFilter(List<ImmutableArray<SearchLetter>> words, bool needsAll)
    {
        var masks = new ulong[NeedsAll + 1];
        var bit = 1UL;
        foreach (var word in words)
        {
            masks[FirstLetters] |= bit;
            var last = bit;
            foreach (var letter in word.Take(MaxLetters / words.Count))
            {
                Mark(masks.AsSpan(Advances), letter.Forms, bit);
                Mark(masks.AsSpan(Stays), letter.Optional, bit);
                last = bit;
                bit <<= 1;
            }

            masks[LastLetters] |= last;
        }

        for (var slot = 0; slot < AsciiSlots; slot++)
        {
            var upper = char.ToUpperInvariant((char)slot);
            masks[Advances + slot] = masks[Advances + upper];
            masks[Stays + slot] = masks[Stays + upper];
            masks[Resumes + slot] = char.IsAsciiLetterOrDigit(upper) ? 0 : ulong.MaxValue;
        }

        masks[NeedsAll] = needsAll ? 1UL : 0;
        Parameter = MemoryMarshal.AsBytes(masks.AsSpan()).ToArray();
    }

    /// <summary>The filter that passes every row.</summary>
    public static TextFilter None { get; } = new([], needsAll: true);

    /// <summary>The value of the parameter that <see cref="ToSql"/> names.</summary>
    public byte[] Parameter { get; }

    /// <summary>Returns the filter for the rows that may contain all of the words.</summary>
    public static TextFilter ForAll(IEnumerable<SearchWord> words) =>
        new([.. words.Select(ListLetters).Where(letters => !letters.IsEmpty).Take(MaxLetters)], needsAll: true);

    /// <summary>Returns the filter for the rows that may contain one of the words.</summary>
    public static TextFilter ForAny(IEnumerable<SearchWord> words)
    {
        var listed = words.Take(MaxLetters + 1).Select(ListLetters).ToList();
        return listed.Count > MaxLetters || listed.Exists(letters => letters.IsEmpty)
            ? None
            : new(listed, needsAll: false);
    }

    /// <summary>Returns the SQL condition that a row passes a filter.</summary>
    /// <param name="parameter">The SQL parameter that holds <see cref="Parameter"/>, such as <c>@filter</c>.</param>
    /// <param name="columns">The columns to search, with text or UTF-8 bytes. They can be NULL.</param>
    public static string ToSql(Tables tables, string parameter, params string[] columns)
    {
        var text = columns is [var only] ? only : $"concat_ws(' ', {string.Join(", ", columns)})";
        return tables.IsPostgres ? "TRUE" : $"{FunctionName}({parameter}, {text})";
    }

    /// <summary>Implements the SQL function.</summary>
    internal static bool Passes(ReadOnlySpan<byte> parameter, ReadOnlySpan<byte> text)
    {
        var masks = MemoryMarshal.Cast<byte, ulong>(parameter);
        var progress = default(Progress);
        while (!text.IsEmpty)
        {
            var plain = text.IndexOfAnyExceptInRange((byte)0, (byte)(AsciiSlots - 1));
            var ascii = plain < 0 ? text : text[..plain];
            progress = ReadAscii(masks, progress, ascii);
            text = text[ascii.Length..];
            if (!text.IsEmpty)
            {
                Rune.DecodeFromUtf8(text, out var rune, out var length);
                progress = ReadCharacter(masks, progress, rune.IsBmp ? (char)rune.Value : ' ');
                text = text[length..];
            }
        }

        var found = progress.Seen & masks[LastLetters];
        return masks[NeedsAll] == 0 ? found != 0 : found == masks[LastLetters];
    }

    private static ImmutableArray<SearchLetter> ListLetters(SearchWord word) =>
        word.Letters.RemoveAll(letter => GetKey(letter.Forms[0]).Length == 0);

    private static void Mark(Span<ulong> table, string letters, ulong bit)
    {
        foreach (var letter in letters)
        {
            table[GetSlot(letter)] |= bit;
        }
    }

    private static int GetSlot(char letter) => letter < AsciiSlots ? letter : AsciiSlots + (letter % AsciiSlots);

    /// <summary>Returns what a character adds to the key of a name. A surrogate adds nothing.</summary>
    private static string GetKey(char character)
    {
        return character < s_keys.Length ? s_keys[character] ??= Compute() : Compute();

        // Without the digit, a character that has no key would be returned as it is.
        string Compute() => NameKey.From($"0{character}")[1..];
    }

    /// <summary>Reads an escape sequence both as JSON and literally, because the text may be either.</summary>
    private static Progress ReadAscii(ReadOnlySpan<ulong> masks, Progress progress, ReadOnlySpan<byte> text)
    {
        while (text.IndexOf((byte)'\\') is >= 0 and var start)
        {
            var before = ReadLiterally(masks, progress, text[..start]);
            var (character, length) = DecodeEscape(text[start..]);
            var literal = ReadLiterally(masks, before, text.Slice(start, length));
            var decoded = ReadCharacter(masks, before, character);
            progress = new(
                literal.Active | decoded.Active,
                literal.Paused | decoded.Paused,
                literal.Seen | decoded.Seen
            );
            text = text[(start + length)..];
        }

        return ReadLiterally(masks, progress, text);
    }

    /// <summary>Only <c>\u</c> can stand for a letter, so a space takes the place of any other character.</summary>
    private static (char Character, int Length) DecodeEscape(ReadOnlySpan<byte> text) =>
        text is [_, (byte)'u', _, _, _, _, ..]
        && ushort.TryParse(text[2..6], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var code)
            ? ((char)code, 6)
            : (' ', Math.Min(2, text.Length));

    private static Progress ReadLiterally(ReadOnlySpan<ulong> masks, Progress progress, ReadOnlySpan<byte> text)
    {
        foreach (var character in text)
        {
            progress = Read(masks, progress, character);
        }

        return progress;
    }

    private static Progress ReadCharacter(ReadOnlySpan<ulong> masks, Progress progress, char character)
    {
        var key = GetKey(character);
        foreach (var letter in key.Length > 0 ? key : " ")
        {
            progress = Read(masks, progress, GetSlot(letter));
        }

        return progress;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Progress Read(ReadOnlySpan<ulong> masks, Progress progress, int slot)
    {
        var resumes = masks[Resumes + slot];
        var paused = progress.Paused | (progress.Active & resumes);
        var advanced = ((progress.Active << 1) | masks[FirstLetters]) & masks[Advances + slot];
        var active = advanced | (progress.Active & masks[Stays + slot]) | (paused & resumes);
        return new(active, paused, progress.Seen | active);
    }

    /// <summary>Each mask has a bit for each letter of the words.</summary>
    /// <param name="Active">The letters up to which a word matches the text that was just read.</param>
    /// <param name="Paused">Those up to which it matched at a separator. It may go on after any later one.</param>
    /// <param name="Seen">Those up to which it has ever matched.</param>
    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Progress(ulong Active, ulong Paused, ulong Seen);
}
