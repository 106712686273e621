namespace Actors.Tallying.Ticketing;

/// <summary>Finds names of several words that differ by one typo, without comparing every pair.</summary>
public sealed class SimilarNames(IEnumerable<string> names)
{
    private const int MaxWords = 6;
    private const int MaxComparisons = 100;

    private readonly Lazy<ILookup<string, Part>> _partsByOthers = new(() =>
        names.SelectMany(Split).ToLookup(part => part.Others, StringComparer.Ordinal)
    );

    public bool HasOneLike(string name) => ListLike(name).Any();

    public IEnumerable<string> ListLike(string name) =>
        _partsByOthers.Value.Count == 0 ? [] : Split(name).SelectMany(ListLikePart, (_, other) => other.Name);

    private IEnumerable<Part> ListLikePart(Part part) =>
        _partsByOthers
            .Value[part.Others]
            .Take(MaxComparisons)
            .Where(other => other.Word != part.Word && HolderChangeRules.DifferByOneTypo(other.Word, part.Word));

    private static IEnumerable<Part> Split(string name)
    {
        var words = HolderChangeRules.SplitIntoWords(name);
        return words.Length is < 2 or > MaxWords || name.Any(char.IsDigit)
            ? []
            : words.Select(word => new Part(name, word, string.Join(' ', words.Where(other => other != word))));
    }

    private sealed record Part(string Name, string Word, string Others);
}
