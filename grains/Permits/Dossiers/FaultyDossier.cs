using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>A dossier whose source record has missing or invalid data.</summary>
/// <param name="SavedAt">When the dossier's data last changed.</param>
/// <param name="Faults">Descriptions of the missing or invalid data, in French.</param>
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
