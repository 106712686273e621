namespace Actors.Tallying.Sources;

/// <summary>Finds names that have further words, or a typo in each word, without comparing every pair.</summary>
internal sealed class ResemblingNames(IEnumerable<string> names)
{
    public const int MaxWords = 6;
    private const int MaxComparisons = 20;

    /// <summary>Names are indexed by this many first and last letters, because a typo rarely changes both.</summary>
    public const int EdgeLength = 3;

    private readonly Lazy<ILookup<string, Entry>> _byKey = new(() =>
        names
            .Select(name => new Entry(name, Split(name)))
            .SelectMany(entry => ListKeys(entry.Words), (entry, key) => (Key: key, Entry: entry))
            .ToLookup(pair => pair.Key, pair => pair.Entry, StringComparer.Ordinal)
    );

    public IEnumerable<string> ListLike(string name)
    {
        var words = Split(name);
        return ListKeys(words)
            .SelectMany(key => _byKey.Value[key].Take(MaxComparisons))
            .Where(other =>
                HolderChangeRules.AreAllFoundIn(words, other.Words)
                || HolderChangeRules.AreAllFoundIn(other.Words, words)
            )
            .Select(other => other.Name)
            .Distinct(StringComparer.Ordinal);
    }

    /// <summary>Names that are numbered belong to different people.</summary>
    private static string[] Split(string name) =>
        name.Any(char.IsDigit) ? [] : [.. HolderChangeRules.SplitIntoWords(name).Take(MaxWords)];

    /// <summary>A key stands for two words in any order, because a surname alone fits the whole family.</summary>
    private static IEnumerable<string> ListKeys(string[] words) =>
        words
            .SelectMany((_, index) => words.Skip(index + 1), Combine)
            .SelectMany(keys => keys)
            .Distinct(StringComparer.Ordinal);

    private static IEnumerable<string> Combine(string word, string later) =>
        ListEdges(word)
            .SelectMany(
                _ => ListEdges(later),
                (one, other) => string.CompareOrdinal(one, other) < 0 ? $"{one} {other}" : $"{other} {one}"
            );

    public static string[] ListEdges(string word) =>
        word.Length <= EdgeLength ? [word] : [word[..EdgeLength], word[^EdgeLength..]];

    private sealed record Entry(string Name, string[] Words);
}
