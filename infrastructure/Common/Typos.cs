namespace Actors;

/// <summary>Recognises typing errors in names and numbers.</summary>
public static class Typos
{
    /// <summary>Returns whether at most one character was added, removed, changed or swapped with its neighbour.</summary>
    /// <param name="minLength">The length that one of the texts must have, because all short texts are alike.</param>
    public static bool DifferByAtMostOne(string one, string other, int minLength)
    {
        if (Math.Max(one.Length, other.Length) < minLength)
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
}
