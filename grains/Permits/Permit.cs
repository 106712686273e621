namespace Actors.Permits;

/// <summary>A permit, with its holder's names masked.</summary>
/// <param name="IsIntroduction">Whether it is an introduction permit, which has no validity dates.</param>
public sealed record Permit(
    long Number,
    string Key,
    DateOnly BirthDate,
    bool IsIntroduction,
    DateOnly? Starts,
    DateOnly? Ends,
    string? Siret,
    string FirstName,
    string LastName,
    ImmutableArray<DossierField> Fields
);
