using System.Net;
using System.Text.Json.Nodes;
using Actors.Api.Cli;

namespace Actors.Api.Demo;

/// <summary>Fills the demo over HTTP, in a server that was running or was started for it, with some of everything that a reader can meet; prints the links.</summary>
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
        var (server, url, now) = (
            new DemoServer(connection.Client, cancellationToken),
            connection.PublicUrl,
            time.GetUtcNow()
        );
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

        links = await DemoContents.PrintingAsync(server, data, links);
        var meeting = await DemoContents.MeetingAsync(server, url);
        var notifications = await DemoContents.NotificationsAsync(server, url, data, links);
        var permits = await DemoContents.PermitsAsync(server, url, now);
        Console.WriteLine();
        Print(
            "The demo campaign is ready. Readers, each for a phone or a tab:",
            [.. s_readers.Zip(links.Readers, (name, reader) => ($"{url}/qrcode/{Campaign}/open-reader/{reader}", name))]
        );
        Print(
            "Certificates, to be shown to a reader:",
            [
                .. certificates.Zip(codes, (certificate, code) =>
                    ($"{url}{code}&label=1", $"{certificate.Name} ({certificate.State})")
                ),
            ]
        );
        Print(
            "A terminal that shows what it prints, and the page to print from:",
            [
                ($"{url}/terminal#token={links.Terminal}&simulate", ""),
                ($"{url}/print", $"({DemoContents.Surname}, {DemoContents.Number})"),
            ]
        );
        Print(
            "A meeting on a simulated BigBlueButton server:",
            meeting,
            "No demo meeting: this server has BigBlueButton servers of its own, or Bbb:Demo is false."
        );
        Print(
            "A user of a portal, who is notified:",
            notifications,
            "No demo device: this server is part of a cluster, or Push:Demo is false."
        );
        Print("Work permits:", permits);
        Print("All of it as the staff see it:", [($"{url}/console", "(sign in with the admin token)")]);
    }

    /// <summary>Saves a certificate; the path of its QR code.</summary>
    private static async Task<string> SaveAsync(DemoServer server, DemoCertificate certificate, Guid uuid)
    {
        var body = new
        {
            data = new { name = certificate.Name },
            metadata = new { seat = $"{(char)('A' + (certificate.Name.Length % 6))}{certificate.Name.Length}" },
            validity_start = certificate.Start,
            validity_end = certificate.End,
        };
        var isRevoked = certificate.State == "revoked";
        // a revoked one cannot be saved again: it is there from the time before
        HttpStatusCode? unless = isRevoked ? HttpStatusCode.Conflict : null;
        var saved = await server.SendAsync(
            HttpMethod.Post,
            $"/qrcode/{Campaign}/save-certificate/{uuid}",
            body,
            unless: unless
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

/// <summary>The server that the demo fills.</summary>
internal sealed class DemoServer(HttpClient client, CancellationToken cancellationToken)
{
    /// <summary>What it answers; null when that is the status <paramref name="unless"/>. Every other problem is an exception.</summary>
    public async Task<JsonNode?> SendAsync(
        HttpMethod method,
        string path,
        object? body = null,
        string? token = null,
        HttpStatusCode? unless = null
    )
    {
        using var content = body as HttpContent ?? (body is null ? null : JsonContent.Create(body));
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative)) { Content = content };
        if (token is not null)
        {
            request.Headers.Authorization = new("Bearer", token);
        }

        using var answer = await client.SendAsync(request, cancellationToken);
        if (answer.StatusCode == unless)
        {
            return null;
        }

        var isJson = answer.Content.Headers.ContentType?.MediaType?.EndsWith("json", StringComparison.Ordinal) is true;
        var json = isJson ? await answer.Content.ReadFromJsonAsync<JsonNode>(cancellationToken) : null;
        var problem = json is JsonObject members ? members["err_desc"] ?? members["detail"] ?? members["title"] : null;
        return answer.IsSuccessStatusCode && (json as JsonObject)?["err_class"] is null
            ? json ?? new JsonObject()
            : throw new InvalidOperationException(
                $"the server answered {(int)answer.StatusCode} to {method} {path}: {problem}"
            );
    }
}

/// <summary>The keys of the demo: random, since they open readers and a terminal, and kept, so that asking again gives the same links.</summary>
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
        if (
            Exist(data)
            && JsonSerializer.Deserialize<DemoLinks>(File.ReadAllBytes(Path.Combine(data.FullPath, FileName)))
                is { } kept
            && kept.Readers.Count == readers
            && kept.Certificates.Count == certificates
        )
        {
            return kept;
        }

        var links = new DemoLinks(Random(readers), Random(certificates));
        links.Save(data);
        return links;
    }

    /// <summary>Whether the demo was ever asked for on this folder.</summary>
    public static bool Exist(DataOptions data) => File.Exists(Path.Combine(data.FullPath, FileName));

    /// <summary>Keeps them, for this account only.</summary>
    public void Save(DataOptions data) =>
        OwnerFile.Write(Path.Combine(data.FullPath, FileName), JsonSerializer.SerializeToUtf8Bytes(this));

    private static Guid[] Random(int count) => [.. Enumerable.Range(0, count).Select(_ => Guid.NewGuid())];
}
