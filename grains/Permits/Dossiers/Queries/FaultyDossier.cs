using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>A dossier whose source record has missing or invalid data.</summary>
/// <param name="SavedAt">When the dossier's data last changed.</param>
/// <param name="Faults">
/// The problems found in the source record. API responses describe them in the language of the request. In storage,
/// each is an error code with its arguments.
/// </param>
public sealed record FaultyDossier(
    [property: JsonPropertyName("id")] string Key,
    DossierGroup Group,
    DateTimeOffset SavedAt,
    ImmutableArray<string> Faults
)
{
    /// <summary>The dossier's URL in démarche numérique.</summary>
    public string Url { get; init; } = "";
}
