using System.Diagnostics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Actors.TestKit;

/// <summary>A real SMTP server (npm smtp-server) in a process of its own.</summary>
public sealed class MailServer : IAsyncDisposable
{
    private readonly Process _process;

    private MailServer(Process process, int port)
    {
        _process = process;
        Port = port;
    }

    public int Port { get; }

    /// <summary>Starts it with a certificate for 127.0.0.1 that the authority in this file signed.</summary>
    public static async Task<MailServer> StartAsync(string? authorityFile = null, object? settings = null)
    {
        var json = JsonSerializer.SerializeToNode(settings ?? new { })!.AsObject();
        if (authorityFile is not null)
        {
            AddCertificate(json, authorityFile);
        }

        var process = Node.Start("tests/node/mail-server.mjs", json.ToJsonString());
        var first = await process.StandardOutput.ReadLineAsync()
            ?? throw new InvalidOperationException(await process.StandardError.ReadToEndAsync());
        return new MailServer(process, (int)JsonNode.Parse(first)!["port"]!);
    }

    /// <summary>The next mail that it took.</summary>
    public async Task<JsonNode> NextMailAsync() =>
        JsonNode.Parse((await _process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(2)))!)!;

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
    }

    private static void AddCertificate(JsonObject settings, string authorityFile)
    {
        using var authorityKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var authority = new CertificateRequest("CN=Mail tests", authorityKey, HashAlgorithmName.SHA256);
        authority.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var now = TimeProvider.System.GetUtcNow();
        using var root = authority.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var server = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        server.CertificateExtensions.Add(names.Build());
        using var issued = server.Create(root, now.AddDays(-1), now.AddHours(23), [1, 2, 3, 4]);
        File.WriteAllText(authorityFile, root.ExportCertificatePem());
        settings["key"] = key.ExportPkcs8PrivateKeyPem();
        settings["cert"] = issued.ExportCertificatePem();
    }
}
