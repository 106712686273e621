using System.IO.Hashing;
using System.Runtime.InteropServices;
using Actors.Importing;

namespace Actors.Permits;

/// <summary>Hashes the values by which an import's rules connect a row with a stored permit.</summary>
/// <remarks>
/// If a rule can connect the two, they must share a key. A key that is shared by chance only adds a candidate. The keys
/// are stored in <c>permit_case.match_keys</c>, so a change to them needs <see cref="PermitMatchRebuild"/>.
/// </remarks>
internal static class PermitMatchKeys
{
    /// <summary>
    /// The number of keys at the start of a permit's list that stand for its holder and its reference.
    /// </summary>
    public const int RelationCount = 2;

    private const int ShortNamePart = 2;
    private const int LongNamePart = 5;

    /// <summary>Limits the size of an index entry, which PostgreSQL restricts to about 2,700 bytes.</summary>
    private const int MaxCount = 400;

    private enum Kind
    {
        Name = 1,
        Identifier = 2,
        NameAndStart = 3,
        NameStart = 4,
        NameEnd = 5,
        BirthDate = 6,
        Email = 7,
        Formatted = 8,
    }

    /// <summary>
    /// Marks a permit whose reference looks like a formatted number. <see cref="CellFormats"/> weighs all of those.
    /// </summary>
    public static int Formatted { get; } = Hash(Kind.Formatted, "");

    /// <summary>Returns <c>permit_case.match_keys</c>, or null for a sample or a dossier from a source.</summary>
    public static string? Encode(Dossier record, PermitBaseline? baseline)
    {
        if (record.Number is not { } number || record.Key != ManualPermits.GetKey(number))
        {
            return null;
        }

        var entry = ManualPermits.ToEntry(record);
        var keys = new List<int>(ListExact(entry)) { ForIdentifier($"{number}") };
        keys.AddRange(ListSimilar(entry, new HolderName(entry)));
        if (baseline is { Differing.IsEmpty: false })
        {
            keys.AddRange(ListExact(baseline.GetListed(entry)));
        }

        if (entry.Siret is { } siret)
        {
            keys.Add(ForIdentifier(siret));
        }

        foreach (var part in entry.Reference?.Split(" · ") ?? [])
        {
            keys.Add(ForIdentifier(part));
            if (FormattedNumbers.IsMarked(part))
            {
                keys.Add(Formatted);
            }
        }

        keys.AddRange(record.Merged.Select(merged => ForIdentifier($"{merged.Number}")));

        // A permit without a reference has the key of its name twice, and both must keep their place.
        var others = keys.Skip(RelationCount).Except(keys.Take(RelationCount)).Take(MaxCount);
        int[] stored = [.. keys.Take(RelationCount), .. others];
        return Convert.ToBase64String(MemoryMarshal.AsBytes(stored.AsSpan()));
    }

    public static int[] Decode(ReadOnlySpan<char> encoded)
    {
        Span<int> keys = stackalloc int[RelationCount + MaxCount];
        return Convert.TryFromBase64Chars(encoded, MemoryMarshal.AsBytes(keys), out var length)
            ? keys[..(length / sizeof(int))].ToArray()
            : [];
    }

    /// <summary>Returns the keys of the holder, of the reference, and then of the number plates.</summary>
    public static IEnumerable<int> ListExact(PermitEntry entry)
    {
        // The rules compare names with and without the order of their words. Sorted letters agree with both.
        var letters = NameKey.From(entry.FirstName + entry.LastName).Where(char.IsLetterOrDigit).ToArray();
        Array.Sort(letters);
        var name = Hash(Kind.Name, letters);
        var identifiers = SimilarPermits.ListIdentifiers(entry).Select(text => Hash(Kind.Identifier, text));
        return entry.Reference is null ? [name, name, .. identifiers] : [name, .. identifiers];
    }

    /// <summary>Returns the keys that survive a typing error in the name, which leaves its start or its end.</summary>
    public static HashSet<int> ListSimilar(PermitEntry entry, HolderName name)
    {
        var day = entry.Starts.DayNumber;
        HashSet<int> keys = [Hash(Kind.NameAndStart, name.SortedKey), Hash(Kind.NameAndStart, name.SortedKey, day)];
        foreach (var length in (ReadOnlySpan<int>)[ShortNamePart, LongNamePart])
        {
            var count = Math.Min(length, name.Key.Length);
            keys.Add(Hash(Kind.NameStart, name.Key.AsSpan()[..count], day));
            keys.Add(Hash(Kind.NameEnd, name.Key.AsSpan()[^count..], day));
        }

        if (entry.BirthDate is { } born)
        {
            keys.Add(Hash(Kind.BirthDate, "", born.DayNumber));
        }

        if (entry.Email is { } email)
        {
            keys.Add(Hash(Kind.Email, email.ToUpperInvariant()));
        }

        return keys;
    }

    /// <summary>Returns the key of a permit's number, a SIRET or a reference.</summary>
    public static int ForIdentifier(string text) => Hash(Kind.Identifier, RelatedPermits.GetReferenceKey(text));

    private static int Hash(Kind kind, ReadOnlySpan<char> text, int day = 0) =>
        (int)XxHash32.HashToUInt32(MemoryMarshal.AsBytes(text), seed: (day << 4) | (int)kind);
}
