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
        Typos.DifferByAtMostOne(NameKey.From(stored), NameKey.From(listed), MinSurnameLength);

    /// <summary>Returns lookup keys, of which two surnames share one if they are a slip apart.</summary>
    /// <remarks>They are the hashes of the surname, whole and without each of its letters.</remarks>
    public static IEnumerable<int> ListSlipKeys(string surname)
    {
        var key = NameKey.From(surname);
        var shortened = Enumerable.Range(0, key.Length).Select(index => key.Remove(index, 1));
        return shortened.Prepend(key).Select(text => StringComparer.Ordinal.GetHashCode(text)).Distinct();
    }

    public static bool AreSimilarNumbers(string stored, string listed) =>
        Typos.DifferByAtMostOne(
            NameKey.From(stored).TrimStart('0'),
            NameKey.From(listed).TrimStart('0'),
            MinNumberLength
        );

    /// <summary>Returns a number and all that are a slip from it, without leading zeros.</summary>
    public static IEnumerable<string> ListSimilarNumbers(string number)
    {
        const string Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
        return ListSlips().Prepend(number).Select(similar => similar.TrimStart('0'));

        IEnumerable<string> ListSlips()
        {
            for (var index = 0; index <= number.Length; index++)
            {
                var before = number[..index];
                var rest = number[index..];
                var after = rest.Length > 0 ? rest[1..] : "";
                yield return before + after;
                if (rest.Length > 1)
                {
                    yield return $"{before}{rest[1]}{rest[0]}{rest[2..]}";
                }

                foreach (var character in Alphabet)
                {
                    yield return $"{before}{character}{rest}";
                    yield return $"{before}{character}{after}";
                }
            }
        }
    }

    public static bool HasAllWords(string name, string part) =>
        !GetWords(part).Except(GetWords(name), StringComparer.Ordinal).Any();

    private static IEnumerable<string> GetWords(string name) =>
        name.Split([' ', '-'], StringSplitOptions.RemoveEmptyEntries).Select(NameKey.From);

    /// <summary>A list that was read in the wrong encoding has other letters in place of the accented ones.</summary>
    private static bool IsGarbled(string stored, string listed) =>
        stored.Length == listed.Length
        && stored.Count(char.IsAsciiLetter) * 2 >= stored.Length
        && stored.Zip(listed).All(pair => pair.First == pair.Second || !char.IsAscii(pair.First));
}
