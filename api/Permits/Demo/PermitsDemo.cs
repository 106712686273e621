using Actors.Api.Demo;

namespace Actors.Api.Permits;

/// <summary>Imports sample dossiers that produce a valid permit, alerts and data for a monthly report.</summary>
internal sealed class PermitsDemo : IModuleDemo
{
    private const int PermitProcedureId = 100;
    private const int ValidPermitNumber = 900_001;
    private const string BirthDate = "1990-12-10";
    private static readonly string[] s_instructors = ["agent@direccte.gouv.fr"];

    public async Task<IReadOnlyList<DemoSection>> SeedAsync(DemoContext demo)
    {
        var now = demo.Now;
        var today = DateOnly.FromDateTime(now.UtcDateTime);
        var month = new DateTimeOffset(today.Year, today.Month, 1, 12, 0, 0, TimeSpan.Zero).AddDays(-10);
        string[] dossiers =
        [
            CreateDossierJson(ValidPermitNumber, "closed", now.AddDays(-1), today.AddDays(-1), today.AddMonths(6)),
            CreateDossierJson(900_002, "closed", now.AddDays(-1), today),
            CreateDossierJson(900_003, "received", now.AddDays(-10)),
            CreateDossierJson(900_004, "refused", now.AddDays(-5), message: now.AddDays(-1)),
            CreateDossierJson(900_005, "closed", month, today.AddDays(-30), today.AddDays(150)),
            CreateDossierJson(900_006, "refused", month),
        ];
        await demo.Server.SendAsync(
            HttpMethod.Post,
            "/api/dossiers/import",
            new StringContent(string.Join('\n', dossiers), Encoding.UTF8, "application/x-ndjson")
        );
        return
        [
            new(
                "Permits:",
                [
                    (
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{demo.Url}/permit#{ValidPermitNumber}/{BirthDate}"
                        ),
                        "the public check of a valid permit"
                    ),
                    ($"{demo.Url}/console/permits", "alerts, reports and schedules (sign in with the admin token)"),
                ]
            ),
        ];
    }

    private static string CreateDossierJson(
        int number,
        string state,
        DateTimeOffset since,
        DateOnly? starts = null,
        DateOnly? ends = null,
        DateTimeOffset? message = null
    )
    {
        var time = since.ToUnixTimeMilliseconds();
        return JsonSerializer.Serialize(
            new
            {
                ds_key = $"{PermitProcedureId}-{number}",
                metadata = new
                {
                    state,
                    procedure_id = PermitProcedureId,
                    group = new
                    {
                        id = "75",
                        label = "Paris",
                        type = "autorisation",
                    },
                    created_at = time,
                    initiated_at = time,
                    received_at = time,
                    processed_at = state is "received" ? (long?)null : time,
                    updated_at = time,
                    instructors_history = s_instructors,
                },
                ds_data = new
                {
                    id = number,
                    etablissement = new { siret = "12345678900011" },
                    champs = new[]
                    {
                        CreateDossierField("Prénom", "Ada"),
                        CreateDossierField("Nom", "Lovelace"),
                        CreateDossierField("Date de naissance", BirthDate),
                        CreateDossierField("Nationalité", "Britannique"),
                        CreateDossierField("Emploi occupé", "Mathématicienne"),
                    },
                    champs_private = new[]
                    {
                        CreateDossierField("Date de début APT", starts?.ToString("O")),
                        CreateDossierField("Date de fin APT", ends?.ToString("O")),
                    },
                    commentaires = message is { } at
                        ? new[]
                        {
                            new
                            {
                                email = "ada@example.org",
                                created_at = at.ToString("O", CultureInfo.InvariantCulture),
                            },
                        }
                        : [],
                    email = "ada@example.org",
                },
            }
        );
    }

    private static object CreateDossierField(string label, string? value) =>
        new { value, type_de_champ = new { libelle = label } };
}
