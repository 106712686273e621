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
);
