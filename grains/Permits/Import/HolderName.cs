namespace Actors.Permits;

/// <summary>A holder's name, prepared for many comparisons.</summary>
internal sealed class HolderName
{
    private readonly string _first;
    private readonly string _last;
    private readonly string[] _words;

    public HolderName(PermitEntry entry)
    {
        _first = NameKey.From(entry.FirstName);
        _last = NameKey.From(entry.LastName);
        _words = HolderChangeRules.SplitIntoWords($"{entry.FirstName} {entry.LastName}");
        Key = _first + _last;
        SortedKey = string.Concat(_words.Order(StringComparer.Ordinal));
    }

    /// <summary>The letters and digits of the first and the last name.</summary>
    public string Key { get; }

    /// <summary>The same for any order of the words.</summary>
    public string SortedKey { get; }

    public NameLikeness Compare(HolderName other)
    {
        if (Key == other.Key || SortedKey == other.SortedKey)
        {
            return NameLikeness.Same;
        }

        // Stall 3 and Stall 4 are two holders.
        var isMistyped =
            HolderChangeRules.DifferByOneTypo(Key, other.Key) || HasWordsOf(other) || other.HasWordsOf(this);
        if (isMistyped && Key.Where(char.IsDigit).SequenceEqual(other.Key.Where(char.IsDigit)))
        {
            return NameLikeness.Mistyped;
        }

        var sharesPart = _last == other._last || (_first.Length > 0 && _first == other._first);
        if (sharesPart)
        {
            return NameLikeness.Partly;
        }

        var hasFullName = _first.Length == 0 || other._first.Length == 0;
        return hasFullName && _words.Intersect(other._words, StringComparer.Ordinal).Any()
            ? NameLikeness.OneWord
            : NameLikeness.Other;
    }

    /// <remarks>A surname alone fits the whole family.</remarks>
    private bool HasWordsOf(HolderName other) =>
        other._words.Length > 1
        && other._words.Length <= _words.Length
        && HolderChangeRules.AreAllFoundIn(other._words, _words);
}

/// <summary>How two names differ.</summary>
internal enum NameLikeness
{
    /// <summary>They differ at most in case, accents, punctuation and the order of the words.</summary>
    Same,

    /// <summary>They differ by typing errors, or by a further word.</summary>
    Mistyped,

    /// <summary>Only the first or only the last name is the same.</summary>
    Partly,

    /// <summary>Full names share a word, which can be the first or the last name.</summary>
    OneWord,
    Other,
}
