namespace Actors.TestKit;

/// <summary>An accepted dossier as the GraphQL API of démarche numérique returns it, for tests to modify.</summary>
/// <remarks>It was sent back once, so the date of its deposit is not that of its last submission.</remarks>
public sealed class DemarcheDossier
{
    private const string DefaultJson = """
        {"number":7000001,"state":"accepte","demarche":{"revision":{"id":"published"}},
        "dateDepot":"2025-12-29T11:00:00+01:00",
        "datePassageEnConstruction":"2026-01-01T11:00:00+01:00","datePassageEnInstruction":"2026-01-02T11:00:00+01:00",
        "dateTraitement":"2026-01-03T11:00:00+01:00","dateDerniereModification":"2026-01-03T11:00:00+01:00",
        "usager":{"email":"ada@example.org"},
        "demandeur":{"prenom":"Grace","nom":"Hopper","dateDeNaissance":"1986-12-09"},
        "groupeInstructeur":{"number":75,"label":"Paris","instructeurs":[{"email":"desk@town.example"}]},
        "instructeurs":[{"email":"agent@town.example"}],
        "traitements":[{"event":"depose","dateTraitement":"2025-12-29T11:00:00+01:00","emailAgentTraitant":null},
        {"event":"accepte","dateTraitement":"2026-01-03T11:00:00+01:00","emailAgentTraitant":"agent@town.example"}],
        "messages":[{"email":"contact@demarche.numerique.gouv.fr","createdAt":"2026-01-03T11:00:02+01:00",
        "discardedAt":null}],
        "champs":[{"champDescriptorId":"Q2hhbXAtMQ==","label":"Prénom","stringValue":"Ada"},
        {"champDescriptorId":"Q2hhbXAtMg==","label":"Nom","stringValue":"Lovelace"},
        {"champDescriptorId":"Q2hhbXAtMw==","label":"Date de naissance","stringValue":"10 décembre 1990",
        "date":"1990-12-10"},
        {"champDescriptorId":"Q2hhbXAtNA==","label":"Emplacement","stringValue":"Place du marché"}],
        "annotations":[
        {"champDescriptorId":"Q2hhbXAtNQ==","label":"Date de début APT","stringValue":"01 janvier 2026",
        "date":"2026-01-01"},
        {"champDescriptorId":"Q2hhbXAtNg==","label":"Date de fin APT","stringValue":"14 juillet 2026",
        "date":"2026-07-14"},
        {"champDescriptorId":"Q2hhbXAtNw==","label":"Fin de la concession","stringValue":"31 décembre 2150 18:00",
        "datetime":"2150-12-31T18:00:00+01:00"}]}
        """;

    public DemarcheDossier(int number = 7_000_001)
    {
        Number = number;
        Json["number"] = number;
    }

    public int Number { get; }

    public JsonObject Json { get; } = JsonNode.Parse(DefaultJson)!.AsObject();

    /// <summary>The key under which Actors stores the dossier.</summary>
    public string Key => $"{DemarcheDouble.ProcedureNumber}-{Number}";

    /// <param name="state">The state as the API spells it, such as <c>refuse</c>.</param>
    public DemarcheDossier WithState(string state)
    {
        Json["state"] = state;
        return this;
    }

    /// <summary>Makes it a dossier with which an administrator tries out the next version of the form.</summary>
    public DemarcheDossier OnDraftRevision()
    {
        Json["demarche"]!["revision"]!["id"] = DemarcheDouble.DraftRevision;
        return this;
    }

    /// <summary>Adds a message that was sent some days after the decision.</summary>
    public DemarcheDossier WithMessage(string sender, int daysAfterDecision)
    {
        var message = new JsonObject
        {
            ["email"] = sender,
            ["createdAt"] = $"2026-01-{3 + daysAfterDecision:00}T12:00:00+01:00",
            ["discardedAt"] = null,
        };
        Json["messages"]!.AsArray().Add((JsonNode)message);
        return this;
    }
}
