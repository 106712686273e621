namespace Actors.Tallying.Ticketing;

/// <summary>Searches a ticket's pairs without allocating, because an import does so dozens of times a row.</summary>
internal static class TextPairExtensions
{
    /// <summary>Returns the position of the first pair that has a key, or -1.</summary>
    public static int IndexOfKey(this ImmutableArray<TextPair> pairs, string key)
    {
        for (var index = 0; index < pairs.Length; index++)
        {
            if (pairs[index].Key == key)
            {
                return index;
            }
        }

        return -1;
    }

    /// <summary>Returns the value of the first pair that has a key, or an empty string.</summary>
    public static string GetField(this ImmutableArray<TextPair> pairs, string key) =>
        pairs.IndexOfKey(key) is >= 0 and var index ? pairs[index].Value : "";
}
