using System.Net;
using Actors.Api.Demo;

namespace Actors.Api.Tallying;

/// <summary>Creates the demo campaign with its readers and certificates.</summary>
internal sealed class TallyingDemo : IModuleDemo
{
    private const string Campaign = "demo";
    private static readonly string[] s_readerNames = ["Entrée A / Door A", "Entrée B / Door B"];

    public async Task<IReadOnlyList<DemoSection>> SeedAsync(DemoContext demo)
    {
        DemoCertificate[] certificates =
        [
            new("Ada Lovelace", "valid"),
            new("Blaise Pascal", "valid"),
            new("Émilie du Châtelet", "valid"),
            new("Georg Cantor", "valid"),
            new("Hypatia", "expired", End: Times.Format(demo.Now.AddDays(-1))),
            new("Sophie Germain", "not valid yet", Start: Times.Format(demo.Now.AddYears(1))),
            new("Évariste Galois", "revoked"),
        ];
        var readers = GetOrCreateIds(demo.Links, "Readers", s_readerNames.Length);
        var uuids = GetOrCreateIds(demo.Links, "Certificates", certificates.Length);
        await demo.Server.SendAsync(HttpMethod.Put, $"/api/campaigns/{Campaign}", new { name = "Démonstration" });
        var codes = new List<string>();
        foreach (var (certificate, uuid) in certificates.Zip(uuids))
        {
            codes.Add(await SaveCertificateAsync(demo.Server, certificate, uuid));
        }

        foreach (var (name, reader) in s_readerNames.Zip(readers))
        {
            var body = new
            {
                name,
                secret = reader,
                offlineRoster = true,
                readableMetadata = new List<string> { "seat" },
            };
            await demo.Server.SendAsync(HttpMethod.Post, $"/api/campaigns/{Campaign}/readers", body);
        }

        return
        [
            new(
                "The demo campaign is ready. Open each reader on a phone or in a browser tab:",
                [
                    .. s_readerNames.Zip(readers, (name, reader) =>
                        ($"{demo.Url}/qrcode/{Campaign}/open-reader/{reader}", name)
                    ),
                ]
            ),
            new(
                "Certificates to scan with a reader:",
                [
                    .. certificates.Zip(codes, (certificate, code) =>
                        ($"{demo.Url}{code}&label=1", $"{certificate.Name} ({certificate.State})")
                    ),
                ]
            ),
        ];
    }

    private static Guid[] GetOrCreateIds(DemoLinks links, string name, int count)
    {
        if (links.Find<Guid[]>(name) is { } saved && saved.Length == count)
        {
            return saved;
        }

        Guid[] created = [.. Enumerable.Range(0, count).Select(_ => Guid.NewGuid())];
        links.Save(name, created);
        return created;
    }

    /// <summary>Saves a certificate and returns the path of its QR code.</summary>
    private static async Task<string> SaveCertificateAsync(DemoApiClient server, DemoCertificate certificate, Guid uuid)
    {
        var body = new
        {
            data = new { name = certificate.Name },
            metadata = new { seat = $"{(char)('A' + (certificate.Name.Length % 6))}{certificate.Name.Length}" },
            validityStart = certificate.Start,
            validityEnd = certificate.End,
        };
        var isRevoked = certificate.State == "revoked";
        // On later runs the certificate is already revoked, so saving it returns 409.
        HttpStatusCode? expectedError = isRevoked ? HttpStatusCode.Conflict : null;
        var saved = await server.SendAsync(
            HttpMethod.Put,
            $"/api/campaigns/{Campaign}/certificates/{uuid}",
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

    private sealed record DemoCertificate(string Name, string State, string? Start = null, string? End = null);
}
