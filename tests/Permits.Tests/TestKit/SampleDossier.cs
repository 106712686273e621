namespace Actors.TestKit;

/// <summary>A valid, accepted dossier in Kinto's JSON format, for tests to modify.</summary>
public sealed class SampleDossier
{
    private const string DefaultJson = """
        {"id":"r1","ds_key":"123-456789","metadata":{"state":"closed","procedure_id":123,"group":{"id":"75","label":"Paris","type":"autorisation"},
        "created_at":1767261600000,"initiated_at":1767261600000,"received_at":1767348000000,"processed_at":1767693600000,"updated_at":1767693600000,
        "instructors_history":["agent@direccte.gouv.fr"]},"ds_data":{"id":456789,"etablissement":{"siret":"12345678900011"},
        "champs":[{"value":"Ada","type_de_champ":{"libelle":"Prénom"}},{"value":"Lovelace","type_de_champ":{"libelle":"Nom"}},
        {"value":"1990-12-10","type_de_champ":{"libelle":"Date de naissance"}},{"value":"Britannique","type_de_champ":{"libelle":"Nationalité"}}],
        "champs_private":[{"value":"2026-01-15","type_de_champ":{"libelle":"Date de début APT"}},{"value":"2026-07-14","type_de_champ":{"libelle":"Date de fin APT"}}],
        "commentaires":[],"instructeurs":["agent@direccte.gouv.fr"],"email":"ada@example.org","archived":false}}
        """;

    /// <summary>The mutable record.</summary>
    public JsonObject Json { get; } = JsonNode.Parse(DefaultJson)!.AsObject();

    /// <summary>The dossier's <c>ds_key</c>.</summary>
    public string Key => Json["ds_key"]!.GetValue<string>();

    /// <summary>Changes the dossier's number, and its ID and key to match.</summary>
    /// <param name="number">The new number.</param>
    public SampleDossier WithNumber(long number)
    {
        Json["id"] = $"r{number}";
        Json["ds_key"] = $"123-{number}";
        Json["ds_data"]!["id"] = number;
        return this;
    }

    /// <summary>Changes the dossier's state.</summary>
    /// <param name="state">The state as Kinto spells it, such as <c>received</c> or <c>closed</c>.</param>
    /// <param name="since">The time at which the dossier entered the state.</param>
    public SampleDossier WithState(string state, DateTimeOffset since)
    {
        var time = since.ToUnixTimeMilliseconds();
        Json["metadata"]!["state"] = state;
        var timeField = state switch
        {
            "initiated" => "initiated_at",
            "received" => "received_at",
            _ => "processed_at",
        };
        Json["metadata"]![timeField] = time;
        Json["metadata"]!["updated_at"] = time;
        return this;
    }

    /// <summary>Sets the permit's start and end dates. Null clears a date.</summary>
    public SampleDossier WithDates(DateOnly? starts, DateOnly? ends)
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

    /// <summary>Adds a message, by default from the applicant.</summary>
    public SampleDossier WithMessage(DateTimeOffset sentAt, string sender = "ada@example.org")
    {
        JsonNode message = new JsonObject { ["email"] = sender, ["created_at"] = sentAt.ToUnixTimeMilliseconds() };
        Json["ds_data"]!["commentaires"]!.AsArray().Add(message);
        return this;
    }

    /// <summary>Sets the applicant's name.</summary>
    public SampleDossier WithName(string firstName, string lastName)
    {
        Json["ds_data"]!["champs"]![0]!["value"] = firstName;
        Json["ds_data"]!["champs"]![1]!["value"] = lastName;
        return this;
    }

    /// <summary>Sets the current instructors, and leaves their history as it is.</summary>
    public SampleDossier WithInstructors(params string[] addresses)
    {
        Json["ds_data"]!["instructeurs"] = JsonSerializer.SerializeToNode(addresses);
        return this;
    }

    /// <summary>Returns the record as JSON text.</summary>
    public override string ToString() => Json.ToJsonString();
}
