namespace Actors.Permits;

/// <summary>A command that creates, corrects or renews a permit that has no dossier source.</summary>
/// <param name="MayReplace">Whether the values may replace those of an existing permit.</param>
/// <param name="ImportId">The import with which the change can be undone, or null.</param>
/// <param name="ImportSize">The number of permits that the import creates or changes.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.enter")]
public sealed record EnterPermit(PermitEntry Entry, bool MayReplace = false, Guid? ImportId = null, int ImportSize = 0)
{
    /// <summary>The term that the entry's dates replace if they fit no other term. With null, they add one.</summary>
    [Id(0)]
    public PermitTerm? CorrectedTerm { get; init; }

    /// <summary>The terms from the other rows that a file has for this permit.</summary>
    [Id(1)]
    public ImmutableArray<PermitTerm> OtherTerms { get; init; } = [];

    /// <summary>
    /// Whether the values that replace the stored ones are those of another person. The former holder's codes then end,
    /// which cannot be undone.
    /// </summary>
    [Id(2)]
    public bool IsNewHolder { get; init; }

    /// <summary>The stored terms that a file corrects. They are removed before the new ones are added.</summary>
    [Id(3)]
    public ImmutableArray<PermitTerm> ReplacedTerms { get; init; } = [];

    /// <summary>
    /// What the imports have read for the permit, including this one. It is null for an edit by staff.
    /// </summary>
    [Id(4)]
    public PermitBaseline? Baseline { get; init; }
}
