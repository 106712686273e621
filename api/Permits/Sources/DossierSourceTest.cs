namespace Actors.Api.Permits;

/// <summary>What a test found in the dossier source. It holds no personal data.</summary>
/// <param name="Title">The procedure's title, or null if the source has none.</param>
/// <param name="Dossiers">How many of the latest accepted dossiers were read.</param>
/// <param name="Values">How many of these dossiers have each value.</param>
internal sealed record DossierSourceTest(
    string? Title,
    IReadOnlyList<FieldReference> Fields,
    int Dossiers,
    DossierValueCounts Values
);

/// <summary>The number of dossiers in which each field of a mapping has a value.</summary>
internal sealed record DossierValueCounts(
    int FirstName,
    int LastName,
    int BirthDate,
    int Nationality,
    int Starts,
    int Ends
);
