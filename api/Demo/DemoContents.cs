using System.Buffers.Text;
using System.Net;

namespace Actors.Api.Demo;

/// <summary>Creates the demo data for printing, meetings, notifications and permits.</summary>
internal static class DemoContents
{
    public const string Surname = "Lovelace";
    public const string UnionNumber = "1815";

    private const string PortalUserId = "demo";
    private const string MeetingParticipantName = "Marie Dupont";
    private const int PermitProcedureId = 100;
    private const int ValidPermitNumber = 900_001;
    private const string BirthDate = "1990-12-10";
    private static readonly string[] s_instructors = ["agent@direccte.gouv.fr"];

    /// <summary>
    /// Creates a print member and a terminal. Returns <paramref name="links"/> with the terminal's token added.
    /// </summary>
    public static async Task<DemoLinks> SeedPrintingAsync(DemoApiClient server, DataOptions data, DemoLinks links)
    {
        var configuration = await server.SendAsync(HttpMethod.Get, "/api/print/configuration");
        var members = new
        {
            users = new[]
            {
                new
                {
                    username = Surname,
                    union_number = UnionNumber,
                    student_number = (string?)null,
                },
            },
        };
        await server.SendAsync(HttpMethod.Post, $"{configuration!["prefix"]}/is_union_member", members);
        if (links.Terminal is { } token)
        {
            var identity = await server.SendAsync(
                HttpMethod.Get,
                "/auth/me",
                token: token,
                expectedError: HttpStatusCode.Unauthorized
            );
            if (identity is not null)
            {
                // The terminal from an earlier run is still valid.
                return links;
            }
        }

        var created = await server.SendAsync(
            HttpMethod.Post,
            "/api/print/terminals",
            new { name = "Borne de démonstration / Demo terminal" }
        );
        var next = links with { Terminal = (string)created!["token"]! };
        next.Save(data);
        return next;
    }

    /// <summary>
    /// Creates a simulated meeting and returns its waiting room, agent and participant links. Returns null if the
    /// BigBlueButton simulator is disabled.
    /// </summary>
    public static async Task<IReadOnlyList<(string Url, string Text)>?> SeedMeetingAsync(
        DemoApiClient server,
        string url
    )
    {
        var body = new
        {
            name = "Rendez-vous de démonstration / Demo meeting",
            idempotent_id = "demo",
            metadata = new
            {
                prepare = new[] { "Une pièce d'identité / An identity card" },
                place = "En ligne / On line",
            },
        };
        var created = await server.SendAsync(
            HttpMethod.Post,
            $"/bbb/{DemoBbb.ServerName}/meeting/",
            body,
            expectedError: HttpStatusCode.NotFound
        );
        if (created is null)
        {
            return null;
        }

        var meeting = created["data"]!;
        var link = await server.SendAsync(
            HttpMethod.Post,
            GetPath(meeting["url"]!) + "links/",
            new { id = "marie", name = MeetingParticipantName }
        );
        return
        [
            ($"{url}/meeting/{meeting["guid"]}", "the waiting room"),
            (url + GetPath(meeting["join_agent_url"]!), "the agent's link"),
            (url + GetPath(link!["data"]!["url"]!), $"the personal link of {MeetingParticipantName}"),
        ];

        // Use only the path, because this command may reach the API at an address other than its public URL.
        static string GetPath(object link) => new Uri(link.ToString()!).AbsolutePath;
    }

    /// <summary>
    /// Subscribes a simulated device to the demo user's notifications and sends a notification. Returns the links to
    /// print, or null if simulated devices are disabled.
    /// </summary>
    public static async Task<IReadOnlyList<(string Url, string Text)>?> SeedNotificationsAsync(
        DemoApiClient server,
        string url,
        DataOptions data,
        DemoLinks links
    )
    {
        var device = links.Device ?? Guid.NewGuid().ToString("n");
        if (
            await server.SendAsync(
                HttpMethod.Get,
                DemoDevices.PathPrefix + device,
                expectedError: HttpStatusCode.NotFound
            )
            is null
        )
        {
            return null;
        }

        var tokenResponse = await server.SendAsync(HttpMethod.Post, $"/api/users/{PortalUserId}/tokens");
        var token = (string)tokenResponse!["token"]!;
        if (links.Device is null)
        {
            using var key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
            var subscription = new
            {
                endpoint = $"https://{DemoPushSender.Host}/{device}",
                keys = new
                {
                    p256dh = Base64Url.EncodeToString(
                        EcPoints.Encode(key.ExportParameters(includePrivateParameters: false).Q)
                    ),
                    auth = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16)),
                },
            };
            await server.SendAsync(HttpMethod.Post, "/push/subscriptions", subscription, token);
            (links with { Device = device }).Save(data);
        }

        await server.SendAsync(
            HttpMethod.Post,
            "/api/notifications",
            new
            {
                user = PortalUserId,
                origin = "demo",
                summary = "Votre permis est prêt / Your permit is ready",
                body = "Apportez une pièce d'identité.\nBring an identity card.",
                url = "https://www.example.org/",
                actions = new[] { new { action = "ack", title = "OK" } },
            }
        );
        return
        [
            ($"{url}/notifications#token={token}", "the user's notification page (valid for one hour)"),
            ($"{url}{DemoDevices.PathPrefix}{device}", "the simulated device"),
        ];
    }

    /// <summary>Imports sample dossiers that produce a valid permit, alerts and data for a monthly report.</summary>
    public static async Task<IReadOnlyList<(string Url, string Text)>> SeedPermitsAsync(
        DemoApiClient server,
        string url,
        DateTimeOffset now
    )
    {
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
        await server.SendAsync(
            HttpMethod.Post,
            "/api/dossiers/import",
            new StringContent(string.Join('\n', dossiers), Encoding.UTF8, "application/x-ndjson")
        );
        return
        [
            (
                string.Create(CultureInfo.InvariantCulture, $"{url}/permit#{ValidPermitNumber}/{BirthDate}"),
                "the public check of a valid permit"
            ),
            ($"{url}/console/permits", "alerts, reports and schedules (sign in with the admin token)"),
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
