namespace Actors.TestKit;

/// <summary>A dossier as the source's records have it, accepted and without a fault, to be changed by tests.</summary>
public sealed class SampleDossier
{
    private const string Text = """
        {"id":"r1","ds_key":"123-456789","metadata":{"state":"closed","procedure_id":123,"group":{"id":"75","label":"Paris","type":"autorisation"},
        "created_at":1767261600000,"initiated_at":1767261600000,"received_at":1767348000000,"processed_at":1767693600000,"updated_at":1767693600000,
        "instructors_history":["agent@direccte.gouv.fr"]},"ds_data":{"id":456789,"etablissement":{"siret":"12345678900011"},
        "champs":[{"value":"Ada","type_de_champ":{"libelle":"Prénom"}},{"value":"Lovelace","type_de_champ":{"libelle":"Nom"}},
        {"value":"1990-12-10","type_de_champ":{"libelle":"Date de naissance"}},{"value":"Britannique","type_de_champ":{"libelle":"Nationalité"}}],
        "champs_private":[{"value":"2026-01-15","type_de_champ":{"libelle":"Date de début APT"}},{"value":"2026-07-14","type_de_champ":{"libelle":"Date de fin APT"}}],
        "commentaires":[],"instructeurs":["agent@direccte.gouv.fr"],"email":"ada@example.org","archived":false}}
        """;

    /// <summary>Its JSON.</summary>
    public JsonObject Json { get; } = JsonNode.Parse(Text)!.AsObject();

    /// <summary>Its key.</summary>
    public string Key => Json["ds_key"]!.GetValue<string>();

    /// <summary>Another dossier of the same procedure.</summary>
    /// <param name="number">Its number.</param>
    public SampleDossier Numbered(long number)
    {
        (Json["id"], Json["ds_key"], Json["ds_data"]!["id"]) = ($"r{number}", $"123-{number}", number);
        return this;
    }

    /// <summary>In another state since a time.</summary>
    /// <param name="state">Its state as the source names it.</param>
    /// <param name="since">Since when.</param>
    public SampleDossier In(string state, DateTimeOffset since)
    {
        var time = since.ToUnixTimeMilliseconds();
        Json["metadata"]!["state"] = state;
        Json["metadata"]![
            state switch
            {
                "initiated" => "initiated_at",
                "received" => "received_at",
                _ => "processed_at",
            }
        ] = time;
        Json["metadata"]!["updated_at"] = time;
        return this;
    }

    /// <summary>Accepted from one day to another, or without one.</summary>
    public SampleDossier Lasting(DateOnly? starts, DateOnly? ends)
    {
        Json["ds_data"]!["champs_private"]![0]!["value"] = starts?.ToString(
            "yyyy-MM-dd",
            System.Globalization.CultureInfo.InvariantCulture
        );
        Json["ds_data"]!["champs_private"]![1]!["value"] = ends?.ToString(
            "yyyy-MM-dd",
            System.Globalization.CultureInfo.InvariantCulture
        );
        return this;
    }

    /// <summary>Its JSON as text.</summary>
    public override string ToString() => Json.ToJsonString();
}
