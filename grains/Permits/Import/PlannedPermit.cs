using Actors.Importing;

namespace Actors.Permits;

/// <summary>A row of an import with the values to store.</summary>
/// <param name="Number">The permit's number, or null if one is to be assigned.</param>
public sealed record PlannedPermit(ImportRow Row, long? Number, PermitEntry Entry)
{
    /// <summary>The terms of the other rows for this permit, which are saved with this row.</summary>
    public ImmutableArray<PermitTerm> OtherTerms { get; init; } = [];

    /// <inheritdoc cref="EnterPermit.ReplacedTerms"/>
    public ImmutableArray<PermitTerm> ReplacedTerms { get; init; } = [];

    /// <summary>
    /// The baseline to store. For an unchanged permit, it is null unless the file says something new.
    /// </summary>
    public PermitBaseline? Baseline { get; init; }

    /// <summary>Whether the user has said that the row corrects this permit.</summary>
    public bool IsConfirmed { get; init; }

    /// <summary>Whether the row gives a stored permit to another person.</summary>
    public bool IsNewHolder { get; init; }

    /// <summary>The line that saves this row's term, or null if the row is saved by itself.</summary>
    public int? SavedWithLine { get; init; }
}
