namespace Actors.Permits;

/// <summary>What is needed to undo one import's change to a permit.</summary>
/// <param name="Replaced">The permit's values before the import, or null if the import created it.</param>
/// <param name="Size">The number of permits that the import set out to create or change.</param>
internal sealed record PermitImportStep(Guid ImportId, DateTimeOffset At, PermitEntry? Replaced, int Size)
{
    /// <summary>The terms that the permit had before that of <see cref="Replaced"/>.</summary>
    public ImmutableArray<PermitTerm> EarlierTerms { get; init; } = [];

    /// <summary>The baseline that belongs to <see cref="Replaced"/>, or null. A renewal changes no baseline.</summary>
    public PermitBaseline? Baseline { get; init; }

    /// <summary>Whether the import gave the permit its check code, by clearing the date of birth.</summary>
    public bool AddedCheckCode { get; init; }

    /// <summary>Whether staff renewed permits from the list, which is undone like an import.</summary>
    public bool IsRenewal { get; init; }

    /// <summary>The first later import that listed the permit as it is. That one must be undone first.</summary>
    public Guid? ConfirmedBy { get; init; }
}
