namespace Actors.Permits;

/// <summary>A granted permit, as the public check shows it. Names are masked if it has a birth date.</summary>
/// <param name="IsIntroduction">
/// Whether the permit is for a worker recruited outside France. Such a permit has no validity dates.
/// </param>
public sealed record Permit(
    long Number,
    string Key,
    DateOnly? BirthDate,
    bool IsIntroduction,
    DateOnly? Starts,
    DateOnly? Ends,
    string? Siret,
    string FirstName,
    string LastName,
    ImmutableArray<DossierField> Fields,
    bool IsWithdrawn = false,
    string? CheckCode = null
)
{
    /// <summary>The terms before the one from <see cref="Starts"/> to <see cref="Ends"/>, oldest first.</summary>
    public ImmutableArray<PermitTerm> EarlierTerms { get; init; } = [];

    /// <summary>The separately issued permits whose sheets lead to this one.</summary>
    public ImmutableArray<MergedPermit> Merged { get; init; } = [];
}
