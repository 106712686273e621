using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>A dossier whose source record has missing or invalid data.</summary>
/// <param name="SavedAt">When the dossier's data last changed.</param>
/// <param name="Faults">
/// The missing or invalid data. It is stored as codes with values. In API responses, it is described in the language of
/// the request.
/// </param>
public sealed record FaultyDossier(
    [property: JsonPropertyName("dossier")] string Key,
    DossierGroup Group,
    DateTimeOffset SavedAt,
    ImmutableArray<string> Faults
)
{
    /// <summary>The dossier's URL on demarches-simplifiees.fr.</summary>
    public string Url => DossierLinks.GetUrl(Key);
}
