using System.Text.Json.Nodes;

namespace Actors.Permits;

/// <summary>Converts the dossiers of the GraphQL API to the records that <see cref="DossierReader"/> reads.</summary>
internal static class DemarcheRecords
{
    public static JsonElement Convert(LenientJsonValue dossier, DemarcheConnection connection)
    {
        var number = dossier["number"].GetNumber() ?? 0;
        var group = dossier["groupeInstructeur"];
        var applicant = dossier["demandeur"];
        var email = dossier["usager"]["email"].GetText();
        var followers = GetTexts(dossier["instructeurs"], "email");
        string[] history = [.. GetTexts(dossier["traitements"], "emailAgentTraitant"), .. followers];
        var instructors = history
            .Concat(GetTexts(group["instructeurs"], "email"))
            .Where(address => !string.Equals(address, email, StringComparison.OrdinalIgnoreCase))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var metadata = new
        {
            state = ConvertState(dossier["state"].GetText()),
            group = new { id = group["number"].GetText(), label = group["label"].GetText() },
            created_at = dossier["dateDepot"].GetText(),
            first_initiated_at = dossier["dateDepot"].GetText(),
            initiated_at = dossier["datePassageEnConstruction"].GetText(),
            received_at = dossier["datePassageEnInstruction"].GetText(),
            processed_at = dossier["dateTraitement"].GetText(),
            updated_at = dossier["dateDerniereModification"].GetText(),
            reopenings = ListReopenings(dossier["traitements"]),
            instructors_history = history,
        };
        var data = new
        {
            id = number,
            email,
            etablissement = new { siret = applicant["siret"].GetText() },
            individual = new
            {
                prenom = applicant["prenom"].GetText(),
                nom = applicant["nom"].GetText(),
                date_naissance = applicant["dateDeNaissance"].GetText(),
            },
            champs = dossier["champs"].GetItems().Select(ConvertField),
            champs_private = dossier["annotations"].GetItems().Select(ConvertField),
            commentaires = dossier["messages"]
                .GetItems()
                .Where(message => message["discardedAt"].GetText() is null)
                .Select(message => ConvertMessage(message, instructors)),
            instructeurs = followers,
        };
        return JsonSerializer.SerializeToElement(
            new
            {
                ds_key = connection.GetDossierKey(number),
                metadata,
                ds_data = data,
            }
        );
    }

    private static string[] GetTexts(LenientJsonValue list, string property) =>
        [.. list.GetItems().Select(item => item[property].GetText()).OfType<string>()];

    /// <summary>The treatments are in order of time, so whatever follows a decision has reopened the dossier.</summary>
    private static IEnumerable<JsonObject> ListReopenings(LenientJsonValue treatments) =>
        treatments
            .GetItems()
            .Zip(treatments.GetItems().Skip(1))
            .Where(pair => IsDecision(pair.First["event"].GetText()))
            .Select(pair => new JsonObject
            {
                ["processed_at"] = pair.First["dateTraitement"].GetText(),
                ["reopened_at"] = pair.Second["dateTraitement"].GetText(),
            });

    private static bool IsDecision(string? treatment) =>
        treatment
            is "accepte"
                or "refuse"
                or "classe_sans_suite"
                or "accepte_automatiquement"
                or "refuse_automatiquement";

    private static string? ConvertState(string? state) =>
        state switch
        {
            "en_construction" => "initiated",
            "en_instruction" => "received",
            "accepte" => "closed",
            "refuse" => "refused",
            "sans_suite" => "without_continuation",
            _ => state,
        };

    private static JsonObject ConvertField(LenientJsonValue champ) =>
        new()
        {
            ["value"] = champ["date"].GetText() ?? champ["datetime"].GetText() ?? champ["stringValue"].GetText(),
            ["type_de_champ"] = new JsonObject
            {
                ["libelle"] = champ["label"].GetText(),
                ["descriptor_id"] = champ["champDescriptorId"].GetText(),
            },
        };

    private static JsonObject ConvertMessage(LenientJsonValue message, HashSet<string> instructors)
    {
        var email = message["email"].GetText() ?? "";
        return new JsonObject
        {
            ["email"] = email,
            ["created_at"] = message["createdAt"].GetText(),
            ["from_instructor"] = instructors.Contains(email),
        };
    }
}
