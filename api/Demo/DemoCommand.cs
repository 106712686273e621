using System.Net;
using System.Text.Json.Nodes;
using Actors.Api.Cli;

namespace Actors.Api.Demo;

/// <summary>The <c>demo</c> command. It creates sample data through the HTTP API and prints links to it.</summary>
internal static class DemoCommand
{
    private const string Campaign = "demo";
    private static readonly string[] s_readers = ["Entrée A / Door A", "Entrée B / Door B"];

    public static async Task RunAsync(
        ServerConnection connection,
        DataOptions data,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var server = new DemoApiClient(connection.Client, cancellationToken);
        var url = connection.PublicUrl;
        var now = time.GetUtcNow();
        DemoCertificate[] certificates =
        [
            new("Ada Lovelace", "valid"),
            new("Blaise Pascal", "valid"),
            new("Émilie du Châtelet", "valid"),
            new("Georg Cantor", "valid"),
            new("Hypatia", "expired", End: Times.Format(now.AddDays(-1))),
            new("Sophie Germain", "not valid yet", Start: Times.Format(now.AddYears(1))),
            new("Évariste Galois", "revoked"),
        ];
        var links = DemoLinks.LoadOrCreate(data, s_readers.Length, certificates.Length);
        await server.SendAsync(HttpMethod.Put, $"/api/campaigns/{Campaign}", new { name = "Démonstration" });
        var codes = new List<string>();
        foreach (var (certificate, uuid) in certificates.Zip(links.Certificates))
        {
            codes.Add(await SaveAsync(server, certificate, uuid));
        }

        foreach (var (name, reader) in s_readers.Zip(links.Readers))
        {
            var body = new
            {
                name,
                enable_tallying = true,
                offline_roster = true,
                readable_metadatas = "seat",
            };
            await server.SendAsync(HttpMethod.Post, $"/qrcode/{Campaign}/save-reader/{reader}", body);
        }

        links = await DemoContents.SeedPrintingAsync(server, data, links);
        var meeting = await DemoContents.SeedMeetingAsync(server, url);
        var notifications = await DemoContents.SeedNotificationsAsync(server, url, data, links);
        var permits = await DemoContents.SeedPermitsAsync(server, url, now);
        Console.WriteLine();
        Print(
            "The demo campaign is ready. Open each reader on a phone or in a browser tab:",
            [.. s_readers.Zip(links.Readers, (name, reader) => ($"{url}/qrcode/{Campaign}/open-reader/{reader}", name))]
        );
        Print(
            "Certificates to scan with a reader:",
            [
                .. certificates.Zip(codes, (certificate, code) =>
                    ($"{url}{code}&label=1", $"{certificate.Name} ({certificate.State})")
                ),
            ]
        );
        Print(
            "A simulated print terminal, and the page to print from:",
            [
                ($"{url}/terminal#token={links.Terminal}&simulate", ""),
                ($"{url}/print", $"({DemoContents.Surname}, {DemoContents.Number})"),
            ]
        );
        Print(
            "A meeting on a simulated BigBlueButton server:",
            meeting,
            "The demo meeting was skipped: real BigBlueButton servers are configured, or Bbb:Demo is false."
        );
        Print(
            "Notifications for a portal user:",
            notifications,
            "The demo device was skipped: this API process is part of a cluster, or Push:Demo is false."
        );
        Print("Work permits:", permits);
        Print("The staff console:", [($"{url}/console", "(sign in with the admin token)")]);
    }

    /// <summary>Saves a certificate and returns the path of its QR code.</summary>
    private static async Task<string> SaveAsync(DemoApiClient server, DemoCertificate certificate, Guid uuid)
    {
        var body = new
        {
            data = new { name = certificate.Name },
            metadata = new { seat = $"{(char)('A' + (certificate.Name.Length % 6))}{certificate.Name.Length}" },
            validity_start = certificate.Start,
            validity_end = certificate.End,
        };
        var isRevoked = certificate.State == "revoked";
        // On later runs the certificate is already revoked, so saving it returns 409.
        HttpStatusCode? expectedError = isRevoked ? HttpStatusCode.Conflict : null;
        var saved = await server.SendAsync(
            HttpMethod.Post,
            $"/qrcode/{Campaign}/save-certificate/{uuid}",
            body,
            expectedError: expectedError
        );
        if (isRevoked && saved is not null)
        {
            await server.SendAsync(HttpMethod.Post, $"/api/campaigns/{Campaign}/certificates/{uuid}/revoke");
        }

        var view = await server.SendAsync(HttpMethod.Get, $"/api/campaigns/{Campaign}/certificates/{uuid}");
        return new Uri((string)view!["qrcodeUrl"]!).PathAndQuery;
    }

    private static void Print(string title, IReadOnlyList<(string Url, string Text)>? links, string otherwise = "")
    {
        Console.WriteLine(links is null ? otherwise : title);
        foreach (var (link, text) in links ?? [])
        {
            Console.WriteLine($"  {link}  {text}".TrimEnd());
        }
    }

    private sealed record DemoCertificate(string Name, string State, string? Start = null, string? End = null);
}

/// <summary>The HTTP client with which the demo command calls the API.</summary>
internal sealed class DemoApiClient(HttpClient client, CancellationToken cancellationToken)
{
    /// <summary>Sends a request and returns the JSON response.</summary>
    /// <param name="expectedError">An expected error status, for which the method returns null. Other errors throw.</param>
    public async Task<JsonNode?> SendAsync(
        HttpMethod method,
        string path,
        object? body = null,
        string? token = null,
        HttpStatusCode? expectedError = null
    )
    {
        using var content = body as HttpContent ?? (body is null ? null : JsonContent.Create(body));
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative)) { Content = content };
        if (token is not null)
        {
            request.Headers.Authorization = new("Bearer", token);
        }

        using var response = await client.SendAsync(request, cancellationToken);
        if (response.StatusCode == expectedError)
        {
            return null;
        }

        var isJson =
            response.Content.Headers.ContentType?.MediaType?.EndsWith("json", StringComparison.Ordinal) is true;
        var json = isJson ? await response.Content.ReadFromJsonAsync<JsonNode>(cancellationToken) : null;
        var members = json as JsonObject;
        if (response.IsSuccessStatusCode && members?["err_class"] is null)
        {
            return json ?? new JsonObject();
        }

        var problem = members?["err_desc"] ?? members?["detail"] ?? members?["title"];
        throw new InvalidOperationException($"{method} {path} returned {(int)response.StatusCode}: {problem}");
    }
}

/// <summary>
/// The demo's IDs and tokens. They are random because they are credentials, and saved so that every run prints the
/// same links.
/// </summary>
internal sealed record DemoLinks(
    IReadOnlyList<Guid> Readers,
    IReadOnlyList<Guid> Certificates,
    string? Terminal = null,
    string? Device = null
)
{
    private const string FileName = "demo.json";

    public static DemoLinks LoadOrCreate(DataOptions data, int readers, int certificates)
    {
        if (Exist(data))
        {
            var saved = JsonSerializer.Deserialize<DemoLinks>(File.ReadAllBytes(Path.Combine(data.FullPath, FileName)));
            if (saved is not null && saved.Readers.Count == readers && saved.Certificates.Count == certificates)
            {
                return saved;
            }
        }

        var links = new DemoLinks(CreateGuids(readers), CreateGuids(certificates));
        links.Save(data);
        return links;
    }

    /// <summary>Returns whether the demo command has been run on this data directory.</summary>
    public static bool Exist(DataOptions data) => File.Exists(Path.Combine(data.FullPath, FileName));

    /// <summary>Saves the links to a file that only the current OS user can read.</summary>
    public void Save(DataOptions data) =>
        OwnerFile.Write(Path.Combine(data.FullPath, FileName), JsonSerializer.SerializeToUtf8Bytes(this));

    private static Guid[] CreateGuids(int count) => [.. Enumerable.Range(0, count).Select(_ => Guid.NewGuid())];
}
