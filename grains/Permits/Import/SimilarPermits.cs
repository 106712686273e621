namespace Actors.Permits;

/// <summary>Finds the permits that a row may correct, among those that the file does not list.</summary>
/// <remarks>A row is compared only with the few permits that share one of its keys, so the work is linear.</remarks>
internal sealed class SimilarPermits
{
    /// <summary>A value of more permits or rows, such as a zone, identifies none. A couple can share a plate.</summary>
    private const int MaxSharingAnIdentifier = 3;

    /// <summary>A key of more permits, such as a common start of a name, is not looked up.</summary>
    public const int MaxSharingAKey = 20;

    private const int MinPlateLength = 4;
    private const int MaxPlateLength = 10;

    private readonly Dictionary<long, Candidate> _byNumber;
    private readonly ILookup<int, Candidate> _byKey;
    private readonly ILookup<string, long> _byIdentifier;
    private readonly Dictionary<string, int> _rowCounts;
    private readonly bool _isListedAgain;

    /// <param name="unlisted">The stored permits with only the terms that no row has.</param>
    /// <param name="rows">The values of each permit that the file would add.</param>
    /// <param name="isListedAgain">Whether the file repeats the register, and does not only add to it.</param>
    public SimilarPermits(
        IReadOnlyList<KnownPermit> stored,
        IEnumerable<KnownPermit> unlisted,
        IEnumerable<PermitEntry> rows,
        bool isListedAgain
    )
    {
        _isListedAgain = isListedAgain;
        _byNumber = unlisted.ToDictionary(permit => permit.Number, permit => new Candidate(permit, new(permit.Entry)));
        _byKey = _byNumber
            .Values.SelectMany(
                candidate => PermitMatchKeys.ListSimilar(candidate.Permit.Entry, candidate.Name),
                (candidate, key) => (Key: key, Candidate: candidate)
            )
            .ToLookup(pair => pair.Key, pair => pair.Candidate);
        _byIdentifier = stored
            .SelectMany(permit => ListIdentifiers(permit.Entry), (permit, key) => (Key: key, permit.Number))
            .ToLookup(pair => pair.Key, pair => pair.Number, StringComparer.Ordinal);
        _rowCounts = rows.SelectMany(ListIdentifiers)
            .CountBy(key => key, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
    }

    /// <summary>Returns whether a value is a reference, or a detail that looks like a number plate.</summary>
    public static bool IsIdentifier(string name, string value) =>
        name == PermitColumns.Reference.Name
        || (name.StartsWith(DetailColumns.Prefix, StringComparison.Ordinal) && LooksLikePlate(NameKey.From(value)));

    /// <summary>
    /// Compares a row with the permit whose number it has. Returns null if other rows list that permit.
    /// </summary>
    public (KnownPermit Permit, PermitLikeness Likeness)? Find(long number, PermitEntry row)
    {
        if (!_byNumber.TryGetValue(number, out var candidate))
        {
            return null;
        }

        var name = candidate.Name.Compare(new(row));
        return (
            candidate.Permit,
            new PermitLikeness(candidate.Permit, row, name, sharesIdentifier: true, _isListedAgain)
        );
    }

    public IEnumerable<(KnownPermit Permit, PermitLikeness Likeness)> List(PermitEntry row)
    {
        var name = new HolderName(row);
        var identified = ListIdentifiers(row)
            .Where(key =>
                Math.Max(_rowCounts.GetValueOrDefault(key), _byIdentifier[key].Count()) <= MaxSharingAnIdentifier
            )
            .SelectMany(key => _byIdentifier[key])
            .Where(_byNumber.ContainsKey)
            .Select(number => _byNumber[number])
            .ToList();
        var others = PermitMatchKeys
            .ListSimilar(row, name)
            .Where(key => _byKey[key].Count() <= MaxSharingAKey)
            .SelectMany(key => _byKey[key]);
        foreach (var candidate in identified.Concat(others).DistinctBy(candidate => candidate.Permit.Number))
        {
            var nameLikeness = candidate.Name.Compare(name);
            var sharesIdentifier = identified.Contains(candidate);
            if (nameLikeness is NameLikeness.Other && !sharesIdentifier)
            {
                continue;
            }

            var likeness = new PermitLikeness(candidate.Permit, row, nameLikeness, sharesIdentifier, _isListedAgain);
            if (likeness.IsSimilar)
            {
                yield return (candidate.Permit, likeness);
            }
        }
    }

    private static bool LooksLikePlate(string key) =>
        key.Length is >= MinPlateLength and <= MaxPlateLength && key.Any(char.IsDigit) && key.Any(char.IsLetter);

    /// <summary>Returns the keys of the reference, and then of the plates.</summary>
    public static IEnumerable<string> ListIdentifiers(PermitEntry entry)
    {
        if (RelatedPermits.GetReferenceKey(entry) is { } reference)
        {
            yield return reference;
        }

        foreach (var (id, value) in entry.Details?.Items ?? [])
        {
            var key = NameKey.From(value);
            if (LooksLikePlate(key))
            {
                yield return $"{id}:{key}";
            }
        }
    }

    private sealed record Candidate(KnownPermit Permit, HolderName Name);
}
