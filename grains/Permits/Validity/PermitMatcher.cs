namespace Actors.Permits;

/// <summary>Finds the stored permit that a row describes, so that importing a file again creates none twice.</summary>
public sealed class PermitMatcher(IReadOnlyList<KnownPermit> permits)
{
    /// <summary>Bounds the work for a file in which thousands of rows have the same holder or reference.</summary>
    public const int MaxCandidates = 100;

    private readonly PermitIndex<long> _byNumber = new(permits, permit => permit.Number);
    private readonly ILookup<long, KnownPermit> _byFormerNumber = permits
        .SelectMany(permit => permit.Merged, (permit, merged) => (merged.Number, Permit: permit))
        .ToLookup(pair => pair.Number, pair => pair.Permit);
    private readonly PermitIndex<string?> _byReferenceKey = new(permits, permit =>
        RelatedPermits.GetReferenceKey(permit.Entry)
    );
    private readonly PermitIndex<PermitEntry> _byValues = new(permits, permit => permit.Entry);
    private readonly PermitIndex<string?> _byReference = new(
        permits,
        permit => permit.Entry.Reference,
        StringComparer.OrdinalIgnoreCase
    );
    private readonly PermitIndex<(string, DateOnly?, DateOnly)> _byHolder = new(permits, permit =>
        GetHolderAndStart(permit.Entry)
    );
    private readonly PermitIndex<string> _byName = new(permits, permit => GetName(permit.Entry));

    /// <summary>A correction changes the date of birth or a part of the name. Anything else is asked.</summary>
    public static bool HasSameHolder(PermitEntry one, PermitEntry other) =>
        (
            one.BirthDate is not null
            && one.BirthDate == other.BirthDate
            && !PermitHolderRules.IsAnotherPerson(one, other)
        )
        || GetName(one) == GetName(other)
        || RelatedPermits.GetNameKey(one) == RelatedPermits.GetNameKey(other);

    /// <summary>Returns whether no value that tells a holder's permits apart differs. An empty one fits any.</summary>
    internal static bool MayBeSamePermit(PermitEntry one, PermitEntry other) =>
        PermitKinds.AreCompatible(one, other)
        && AreCompatible(one.Purpose, other.Purpose)
        && AreCompatible(one.Siret, other.Siret)
        && HaveCompatibleDetails(one, other)
        && AreCompatible(one.Reference, other.Reference);

    /// <param name="isTaken">Excludes permits from the matches by reference and by holder.</param>
    public KnownPermit? Find(long? number, PermitEntry entry, Func<KnownPermit, bool>? isTaken = null)
    {
        if (number is { } given)
        {
            return _byNumber.Find(given).FirstOrDefault() ?? _byFormerNumber[given].FirstOrDefault();
        }

        return _byValues.Find(entry).FirstOrDefault()
            ?? ListWithReference(entry)
                .Where(permit => permit.HasSameTerm(entry) && PermitKinds.AreCompatible(permit.Entry, entry))
                .Where(permit => isTaken?.Invoke(permit) != true)
                .OrderBy(permit => (!permit.Has(entry), !HasStart(permit, entry), CountDifferences(permit, entry)))
                .FirstOrDefault(permit => HasSameHolder(permit.Entry, entry))
            ?? FindByHolder(entry, isTaken)
            ?? FindForAnotherTerm(entry);
    }

    /// <remarks>If the entry is as close to another permit of the holder, it may correct that one instead.</remarks>
    private KnownPermit? FindByHolder(PermitEntry entry, Func<KnownPermit, bool>? isTaken)
    {
        var closest = ListWithHolder(entry)
            .Where(permit => HasStart(permit, entry) && isTaken?.Invoke(permit) != true)
            .MinBy(permit => (CountDifferences(permit, entry), MayBeSamePermit(permit.Entry, entry)));
        return closest is not null && MayBeSamePermit(closest.Entry, entry) ? closest : null;
    }

    private KnownPermit? FindForAnotherTerm(PermitEntry entry)
    {
        if (RelatedPermits.GetReferenceKey(entry) is not { } key)
        {
            return null;
        }

        var candidates = _byReferenceKey
            .Find(key)
            .Take(MaxCandidates)
            .Where(permit => PermitKinds.AreCompatible(permit.Entry, entry))
            .ToList();
        return candidates.Find(permit => permit.EarlierTerms.Contains(entry.GetTerm()) && permit.IsHeldBy(entry))
            ?? RenewalMatcher.FindRenewed(candidates, entry);
    }

    /// <summary>Counts the entry's values that the permit lacks, and then those that only the permit has.</summary>
    private static (int, int) CountDifferences(KnownPermit permit, PermitEntry entry) =>
        (
            entry.ListFilled().Count(name => permit.Entry.GetValue(name) != entry.GetValue(name)),
            permit.Entry.ListFilled().Count(name => entry.GetValue(name).Length == 0)
        );

    private static bool HasStart(KnownPermit permit, PermitEntry entry) =>
        permit.Terms.Any(term => term.Starts == entry.Starts);

    private IEnumerable<KnownPermit> ListWithReference(PermitEntry entry) =>
        entry.Reference is null ? [] : _byReference.Find(entry.Reference).Take(MaxCandidates);

    /// <remarks>The likeliest permits come first, so that namesakes cannot crowd them out.</remarks>
    private IEnumerable<KnownPermit> ListWithHolder(PermitEntry entry) =>
        _byHolder
            .Find(GetHolderAndStart(entry))
            .Concat(_byName.Find(GetName(entry)))
            .Take(MaxCandidates)
            .Where(permit => permit.MayBeBornOn(entry.BirthDate));

    internal static bool AreCompatible(string? one, string? other) =>
        one is null || other is null || NameKey.AreSame(one, other);

    /// <summary>A holder can have a permit for each of two cars.</summary>
    internal static bool HaveCompatibleDetails(PermitEntry one, PermitEntry other) =>
        (one.Details?.Items ?? []).All(item => AreCompatible(item.Value, other.Details?.Find(item.Id)));

    private static string GetName(PermitEntry entry) => NameKey.From(entry.FirstName + entry.LastName);

    private static (string, DateOnly?, DateOnly) GetHolderAndStart(PermitEntry entry) =>
        (GetName(entry), entry.BirthDate, entry.Starts);
}
