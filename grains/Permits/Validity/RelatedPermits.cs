namespace Actors.Permits;

/// <summary>Finds the permits with the same holder or reference. Forms and imports share this rule.</summary>
public sealed class RelatedPermits(IReadOnlyList<KnownPermit> permits)
{
    private readonly PermitIndex<string?> _byReference = new(permits, permit => GetReferenceKey(permit.Entry));
    private readonly PermitIndex<string> _byName = new(permits, permit => GetNameKey(permit.Entry));

    /// <summary>References are the same if the public check does not tell them apart.</summary>
    public static string? GetReferenceKey(PermitEntry entry) =>
        entry.Reference is { } reference ? GetReferenceKey(reference) : null;

    internal static string GetReferenceKey(string reference) =>
        PermitReferences.GetKey(reference) ?? NameKey.From(reference);

    public IEnumerable<KnownPermit> List(PermitEntry entry)
    {
        var namesakes = _byName
            .Find(GetNameKey(entry))
            .Take(PermitMatcher.MaxCandidates)
            .Where(permit => permit.MayBeBornOn(entry.BirthDate));
        return GetReferenceKey(entry) is { } key
            ? _byReference.Find(key).Take(PermitMatcher.MaxCandidates).Concat(namesakes)
            : namesakes;
    }

    public IEnumerable<KnownPermit> ListOverlapping(PermitEntry entry) =>
        List(entry).Where(permit => permit.Overlaps(entry) && PermitKinds.AreCompatible(permit.Entry, entry));

    /// <summary>Ignores the order of the words, because lists write both "Luc Durand" and "DURAND Luc".</summary>
    internal static string GetNameKey(PermitEntry entry) =>
        string.Concat(
            $"{entry.FirstName} {entry.LastName}".Split(' ', '-').Select(NameKey.From).Order(StringComparer.Ordinal)
        );
}
