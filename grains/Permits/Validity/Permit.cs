namespace Actors.Permits;

/// <summary>A granted permit, as the public validity check shows it. The holder's names are masked.</summary>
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
