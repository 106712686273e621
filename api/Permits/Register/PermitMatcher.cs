namespace Actors.Api.Permits;

/// <summary>Finds the stored permit that a row describes, so that importing a file again creates none twice.</summary>
internal sealed class PermitMatcher(IReadOnlyList<KnownPermit> permits)
{
    /// <summary>Bounds the work for a file in which thousands of rows have the same holder or reference.</summary>
    private const int MaxCandidates = 100;

    private readonly Dictionary<long, KnownPermit> _byNumber = permits.ToDictionary(permit => permit.Number);
    private readonly ILookup<PermitEntry, KnownPermit> _byValues = permits.ToLookup(permit => permit.Entry);
    private readonly ILookup<string?, KnownPermit> _byReference = permits.ToLookup(
        permit => permit.Entry.Reference,
        StringComparer.OrdinalIgnoreCase
    );
    private readonly ILookup<(string, DateOnly, DateOnly), KnownPermit> _byHolder = permits.ToLookup(permit =>
        GetHolderAndStart(permit.Entry)
    );

    /// <summary>A correction changes the name or the date of birth. If both differ, it is another person.</summary>
    public static bool HasSameHolder(PermitEntry one, PermitEntry other) =>
        one.BirthDate == other.BirthDate || GetName(one) == GetName(other);

    public KnownPermit? Find(long? number, PermitEntry entry)
    {
        if (number is { } given)
        {
            return _byNumber.GetValueOrDefault(given);
        }

        var withReference = entry.Reference is null ? [] : _byReference[entry.Reference].Take(MaxCandidates);
        var withHolder = _byHolder[GetHolderAndStart(entry)].Take(MaxCandidates);
        return _byValues[entry].FirstOrDefault()
            ?? withReference.FirstOrDefault(permit => HasSameHolder(permit.Entry, entry))
            ?? withHolder.FirstOrDefault(permit =>
                AreCompatible(permit.Entry.Purpose, entry.Purpose)
                && AreCompatible(permit.Entry.Siret, entry.Siret)
                && AreCompatible(permit.Entry.Reference, entry.Reference)
            );
    }

    private static bool AreCompatible(string? one, string? other) =>
        one is null || other is null || NameKey.AreSame(one, other);

    private static string GetName(PermitEntry entry) => NameKey.From(entry.FirstName + entry.LastName);

    private static (string, DateOnly, DateOnly) GetHolderAndStart(PermitEntry entry) =>
        (GetName(entry), entry.BirthDate, entry.Starts);
}

/// <summary>A stored permit that an import can change.</summary>
internal sealed record KnownPermit(long Number, PermitEntry Entry, bool IsWithdrawn);
