namespace Actors.Api.Tallying.Attendees;

/// <summary>The rule for searches by desks and readers, which must not be able to list all attendees.</summary>
internal static class SearchTerms
{
    private const int MinLetters = 3;

    /// <summary>From this character on, scripts write a syllable or a word with one character.</summary>
    private const char FirstIdeograph = '\u2E80';

    /// <summary>
    /// Returns whether a search has enough letters. Words of one letter and repeated words do not count, because they
    /// hardly narrow the search.
    /// </summary>
    public static bool IsSpecific(string search)
    {
        var lengths = new NameQuery(search).Words.Select(word => word.Key).Distinct().Select(CountLetters);
        return lengths.Where(length => length > 1).Sum() >= MinLetters;
    }

    /// <summary>Returns whether a search is two letters, which find only a whole given name or surname.</summary>
    public static bool IsShortName(string search) =>
        new NameQuery(search).Words is [{ Key: var key }]
        && key.All(char.IsLetter)
        && CountLetters(key) == MinLetters - 1;

    private static int CountLetters(string word) =>
        word.Where(char.IsLetterOrDigit).Sum(letter => letter >= FirstIdeograph ? 2 : 1);
}
