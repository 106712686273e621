namespace Actors.Permits;

/// <summary>Compares a row with a permit that the file does not list, to tell whether the row may correct it.</summary>
/// <remarks>
/// Relatives share a surname, a car and an address, and twins also a date of birth. One holder can have two permits.
/// A correction is therefore likely only if one kind of mistake explains the difference and other values confirm it.
/// </remarks>
internal sealed class PermitLikeness
{
    private readonly KnownPermit _permit;
    private readonly PermitEntry _row;
    private readonly NameLikeness _name;
    private readonly bool _sharesIdentifier;
    private readonly bool _isListedAgain;

    /// <summary>
    /// The fields that tell one holder's permits apart, and for which both sides have different values.
    /// </summary>
    private readonly List<string> _contradictions;

    /// <param name="sharesIdentifier">Whether both have one number, or one rare reference or plate.</param>
    /// <param name="isListedAgain">
    /// Whether the file repeats the register, so that a missing permit needs a reason.
    /// </param>
    public PermitLikeness(
        KnownPermit permit,
        PermitEntry row,
        NameLikeness name,
        bool sharesIdentifier,
        bool isListedAgain
    )
    {
        _permit = permit;
        _row = row;
        _name = name;
        _sharesIdentifier = sharesIdentifier;
        _isListedAgain = isListedAgain;
        _contradictions = [.. row.ListFilled().Where(key => !DescribesHolder(key) && Contradicts(key))];
        bool[] others =
        [
            name is not NameLikeness.Same,
            HasOtherBirthDate,
            Contradicts(PermitColumns.Email.Name),
            !HasTerm,
        ];
        DifferenceCount = _contradictions.Count + others.Count(isDifferent => isDifferent);
    }

    public int DifferenceCount { get; }

    /// <summary>Whether the row is close enough to ask about.</summary>
    public bool IsSimilar => _permit.Overlaps(_row) ? IsSimilarOnSameDays() : IsAnotherTerm();

    /// <summary>Whether the row is more likely a correction than another permit.</summary>
    public bool IsLikely => (IsMistypedTwice || (IsLikelySameHolder() && IsLikelySamePermit())) && !MayReplaceWithdrawn;

    /// <summary>Whether the row's dates are exactly one of the permit's terms.</summary>
    public bool HasTerm => _permit.Terms.Contains(_row.GetTerm());

    /// <summary>Whether both have one identifier or email address.</summary>
    public bool IsConfirmed => _sharesIdentifier || Shares(PermitColumns.Email.Name);

    private bool MayReplaceWithdrawn => _permit.IsWithdrawn && !HasTerm;

    private bool HasSameBirthDate => Shares(PermitColumns.BirthDate.Name);

    private bool HasOtherBirthDate => Contradicts(PermitColumns.BirthDate.Name);

    private bool HasSameFirstName => !Contradicts(PermitColumns.FirstName.Name);

    private bool HasFewDifferences => DifferenceCount <= (_isListedAgain ? 2 : 1);

    private bool IsOnlyDifference => _isListedAgain && DifferenceCount == 1;

    private bool HasOtherIdentifier =>
        _contradictions.Exists(key => SimilarPermits.IsIdentifier(key, _row.GetValue(key)));

    /// <summary>Relatives have similar names and consecutive references, but their plates are unrelated.</summary>
    private bool IsMistypedTwice =>
        _name is NameLikeness.Mistyped
        && DifferenceCount == 2
        && _contradictions is [var key]
        && key != PermitColumns.Reference.Name
        && HasOtherIdentifier
        && HolderChangeRules.DifferByOneTypo(
            NameKey.From(_permit.Entry.GetValue(key)),
            NameKey.From(_row.GetValue(key))
        );

    private static bool DescribesHolder(string key) =>
        key == PermitColumns.LastName.Name
        || key == PermitColumns.FirstName.Name
        || key == PermitColumns.BirthDate.Name
        || key == PermitColumns.Email.Name
        || key == PermitColumns.Locale.Name;

    private bool IsSimilarOnSameDays() =>
        _name switch
        {
            NameLikeness.Same => IsConfirmed || HasSameBirthDate || HasFewDifferences,
            NameLikeness.Mistyped => IsConfirmed
                || HasFewDifferences
                || IsMistypedTwice
                || (HasSameBirthDate && DifferenceCount <= 2),
            NameLikeness.Partly or NameLikeness.OneWord => _sharesIdentifier
                || (HasSameBirthDate && (IsConfirmed || HasFewDifferences))
                || (IsConfirmed && _isListedAgain && HasSameFirstName && !HasOtherBirthDate),
            _ => _sharesIdentifier,
        };

    /// <summary>A withdrawn permit has ended for good, so other days belong to a new one.</summary>
    private bool IsAnotherTerm() =>
        _name is NameLikeness.Same or NameLikeness.Mistyped
        && !_permit.IsWithdrawn
        && !HasOtherBirthDate
        && _contradictions.Count == 0
        && (IsConfirmed || HasSameBirthDate || (_isListedAgain && _name is NameLikeness.Same));

    private bool IsLikelySameHolder() =>
        (_name, HasOtherBirthDate) switch
        {
            (NameLikeness.Same, false) => true,
            (NameLikeness.Same, true) => IsConfirmed || IsOnlyDifference,
            (NameLikeness.Mistyped, false) => (IsConfirmed || HasSameBirthDate || IsOnlyDifference) && !MayBeTwin(),
            (NameLikeness.Mistyped, true) => _isListedAgain && _sharesIdentifier && HasSameFirstName,
            (NameLikeness.Partly, false) when HasSameFirstName => IsConfirmed || (HasSameBirthDate && _isListedAgain),
            (NameLikeness.Partly, false) => HasSameBirthDate && _isListedAgain && _sharesIdentifier,
            _ => HasSameFirstName && HasSameBirthDate && _isListedAgain && IsConfirmed,
        };

    private bool MayBeTwin() => !HasSameFirstName && !IsConfirmed && (!_isListedAgain || HasOtherIdentifier);

    private bool IsLikelySamePermit() =>
        _contradictions.Count == 0
        || _isListedAgain
        || (_sharesIdentifier && !HasOtherIdentifier && PermitKinds.AreCompatible(_permit.Entry, _row));

    private bool Shares(string key) => Compare(key) is true;

    private bool Contradicts(string key) => Compare(key) is false;

    /// <summary>Returns whether both sides have the same value, or null if one has none.</summary>
    private bool? Compare(string key)
    {
        var stored = _permit.Entry.GetValue(key);
        var listed = _row.GetValue(key);
        return stored.Length == 0 || listed.Length == 0 ? null : NameKey.AreSame(stored, listed);
    }
}
