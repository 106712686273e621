namespace Actors.Printing;

/// <summary>Tells whether one surname or number is probably a correction of another.</summary>
internal static class Likeness
{
    /// <summary>Any two shorter values are only a slip apart.</summary>
    private const int MinSurnameLength = 4;
    private const int MinNumberLength = 3;

    public static bool AreSimilarSurnames(string stored, string listed) =>
        IsMistypedSurname(stored, listed)
        || HasAllWords(stored, listed)
        || HasAllWords(listed, stored)
        || IsGarbled(stored, listed);

    public static bool IsMistypedSurname(string stored, string listed) =>
        IsOneSlipApart(NameKey.From(stored), NameKey.From(listed), MinSurnameLength);

    /// <summary>Returns lookup keys, of which two surnames share one if they are a slip apart.</summary>
    /// <remarks>They are the hashes of the surname, whole and without each of its letters.</remarks>
    public static IEnumerable<int> ListSlipKeys(string surname)
    {
        var key = NameKey.From(surname);
        var shortened = Enumerable.Range(0, key.Length).Select(index => key.Remove(index, 1));
        return shortened.Prepend(key).Select(text => StringComparer.Ordinal.GetHashCode(text)).Distinct();
    }

    public static bool AreSimilarNumbers(string stored, string listed) =>
        IsOneSlipApart(NameKey.From(stored).TrimStart('0'), NameKey.From(listed).TrimStart('0'), MinNumberLength);

    public static bool HasAllWords(string name, string part) =>
        !GetWords(part).Except(GetWords(name), StringComparer.Ordinal).Any();

    private static IEnumerable<string> GetWords(string name) =>
        name.Split([' ', '-'], StringSplitOptions.RemoveEmptyEntries).Select(NameKey.From);

    /// <summary>A list that was read in the wrong encoding has other letters in place of the accented ones.</summary>
    private static bool IsGarbled(string stored, string listed) =>
        stored.Length == listed.Length
        && stored.Count(char.IsAsciiLetter) * 2 >= stored.Length
        && stored.Zip(listed).All(pair => pair.First == pair.Second || !char.IsAscii(pair.First));

    /// <summary>Returns whether at most one character was changed, added, dropped or swapped with the next.</summary>
    private static bool IsOneSlipApart(string one, string other, int minLength)
    {
        if (Math.Max(one.Length, other.Length) < minLength)
        {
            return false;
        }

        var start = one.AsSpan().CommonPrefixLength(other);
        var first = one.AsSpan(start);
        var second = other.AsSpan(start);
        while (!first.IsEmpty && !second.IsEmpty && first[^1] == second[^1])
        {
            first = first[..^1];
            second = second[..^1];
        }

        var isSwap = first.Length == 2 && second.Length == 2 && first[0] == second[1] && first[1] == second[0];
        return isSwap || (first.Length <= 1 && second.Length <= 1);
    }
}
