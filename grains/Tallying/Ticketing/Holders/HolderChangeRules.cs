namespace Actors.Tallying.Ticketing;

/// <summary>Tells a corrected name from a ticket that goes to another person.</summary>
/// <remarks>
/// Both mistakes reach the door: a missed transfer admits the former holder, and a needless one invalidates a ticket
/// that was already sent. The result is therefore certain only if the name and the email address agree.
/// </remarks>
public static class HolderChangeRules
{
    /// <summary>In shorter words, one letter makes another name, as in Ada and Ida.</summary>
    private const int MinLengthWithTypo = 4;

    /// <summary>Compares the ticket's holder with the new one. A missing value is an empty string.</summary>
    public static HolderChange Classify(string oldName, string oldEmail, string newName, string newEmail)
    {
        var hasBothEmails = oldEmail.Length > 0 && newEmail.Length > 0;
        var isSameEmail = hasBothEmails && oldEmail.Equals(newEmail, StringComparison.OrdinalIgnoreCase);
        var isOtherEmail = hasBothEmails && !isSameEmail;
        var oldWords = SplitIntoWords(oldName);
        var newWords = SplitIntoWords(newName);
        if (oldWords.Length == 0 || newWords.Length == 0)
        {
            return isOtherEmail ? HolderChange.LikelyTransfer : HolderChange.None;
        }

        if (NameKey.AreSame(oldName, newName) || oldWords.ToHashSet().SetEquals(newWords))
        {
            return HolderChange.None;
        }

        if (AreAllFoundIn(oldWords, newWords) || AreAllFoundIn(newWords, oldWords))
        {
            var mayBeRelative = oldWords.Any(word => newWords.Any(other => DifferOnlyInLastVowel(word, other)));
            return isSameEmail && !mayBeRelative ? HolderChange.None : HolderChange.LikelyCorrection;
        }

        if (isOtherEmail)
        {
            return ShareWord(oldName, newName) ? HolderChange.LikelyTransfer : HolderChange.Transfer;
        }

        // The first word is usually the given name, which a marriage does not change.
        return oldWords[0] == newWords[0] ? HolderChange.LikelyCorrection : HolderChange.LikelyTransfer;
    }

    /// <summary>Returns whether two names have a word in common, allowing for a typo.</summary>
    public static bool ShareWord(string one, string other)
    {
        var words = SplitIntoWords(other);
        return Array.Exists(SplitIntoWords(one), word => IsFoundIn(word, words));
    }

    internal static string[] SplitIntoWords(string name) =>
        [.. name.Split([' ', ',', '-'], StringSplitOptions.RemoveEmptyEntries).Select(NameKey.From)];

    private static bool AreAllFoundIn(string[] words, string[] name) =>
        Array.TrueForAll(words, word => IsFoundIn(word, name));

    private static bool IsFoundIn(string word, string[] name) =>
        Array.Exists(name, other => word == other || DifferByOneTypo(word, other));

    /// <summary>Returns whether one letter was added, removed, changed or swapped with its neighbour.</summary>
    internal static bool DifferByOneTypo(string one, string other)
    {
        if (Math.Max(one.Length, other.Length) < MinLengthWithTypo)
        {
            return false;
        }

        var start = one.AsSpan().CommonPrefixLength(other);
        var oneRest = one.AsSpan(start);
        var otherRest = other.AsSpan(start);
        while (oneRest is [.., var last] && otherRest.EndsWith(last))
        {
            oneRest = oneRest[..^1];
            otherRest = otherRest[..^1];
        }

        var isSwap = oneRest is [var first, var second] && otherRest.SequenceEqual([second, first]);
        return isSwap || (oneRest.Length <= 1 && otherRest.Length <= 1);
    }

    /// <summary>Such given names, like Louis and Louise, often belong to relatives who share an address.</summary>
    private static bool DifferOnlyInLastVowel(string one, string other)
    {
        char[] vowels = ['A', 'E', 'O'];
        return one != other && one.TrimEnd(vowels) == other.TrimEnd(vowels);
    }
}
