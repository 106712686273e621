namespace Actors.Tallying.Ticketing;

/// <summary>Finds and sets a ticket's pairs. A search allocates nothing, as an import does dozens a row.</summary>
public static class TextPairExtensions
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

    /// <summary>Returns a copy in which one pair is added or updated. An empty value removes the pair.</summary>
    public static ImmutableArray<TextPair> SetField(this ImmutableArray<TextPair> pairs, string key, string value)
    {
        if (value.Length == 0)
        {
            return pairs.RemoveAll(pair => pair.Key == key);
        }

        var index = pairs.IndexOfKey(key);
        var updated = new TextPair(key, value);
        return index < 0 ? pairs.Add(updated) : pairs.SetItem(index, updated);
    }
}
