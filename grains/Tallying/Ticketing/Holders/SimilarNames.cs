namespace Actors.Tallying.Ticketing;

/// <summary>Finds names of several words that differ by one typo, without comparing every pair.</summary>
public sealed class SimilarNames(IEnumerable<string> names)
{
    private const int MaxWords = 6;
    private const int MaxComparisons = 100;

    private readonly Lazy<ILookup<string, string>> _wordsByOthers = new(() =>
        names.SelectMany(Split).ToLookup(part => part.Others, part => part.Word, StringComparer.Ordinal)
    );

    public bool HasOneLike(string name) =>
        _wordsByOthers.Value.Count > 0
        && Split(name)
            .Any(part =>
                _wordsByOthers
                    .Value[part.Others]
                    .Take(MaxComparisons)
                    .Any(word => word != part.Word && HolderChangeRules.DifferByOneTypo(word, part.Word))
            );

    private static IEnumerable<(string Word, string Others)> Split(string name)
    {
        var words = HolderChangeRules.SplitIntoWords(name);
        return words.Length is < 2 or > MaxWords || name.Any(char.IsDigit)
            ? []
            : words.Select(word => (word, string.Join(' ', words.Where(other => other != word))));
    }
}
