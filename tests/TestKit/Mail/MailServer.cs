using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;

namespace Actors.TestKit;

/// <summary>A real SMTP server (npm smtp-server) on its own port.</summary>
public sealed class MailServer : IAsyncDisposable
{
    private const string ServerAuthenticationOid = "1.3.6.1.5.5.7.3.1";

    private readonly Guid _id = Guid.NewGuid();
    private readonly ChannelReader<JsonNode> _messages;
    private bool _isStopped;

    private MailServer(JsonObject settings) => _messages = MailServerHost.Shared.Start(_id, settings);

    public int Port { get; private set; }

    /// <summary>Starts a mail server.</summary>
    /// <param name="authorityFile">
    /// If set, the server gets a TLS certificate for 127.0.0.1, and the root CA certificate is written to this file.
    /// </param>
    public static async Task<MailServer> StartAsync(string? authorityFile = null, object? settings = null)
    {
        var json = JsonSerializer.SerializeToNode(settings ?? new { })!.AsObject();
        if (authorityFile is not null)
        {
            AddCertificate(json, authorityFile);
        }

        var server = new MailServer(json);
        server.Port = (int)(await server.ReadAsync())["port"]!;
        return server;
    }

    /// <summary>Waits for the next mail that the server accepts.</summary>
    public Task<JsonNode> WaitForNextMailAsync() => ReadAsync();

    public async ValueTask DisposeAsync()
    {
        if (_isStopped)
        {
            return;
        }

        _isStopped = true;
        MailServerHost.Shared.Stop(_id);
        // Wait for the port to close, which completes the message channel.
        await _messages.ReadAllAsync().CountAsync().AsTask().WaitAsync(Poll.Timeout, TimeProvider.System);
    }

    private Task<JsonNode> ReadAsync() => _messages.ReadAsync().AsTask().WaitAsync(Poll.Timeout, TimeProvider.System);

    private static void AddCertificate(JsonObject settings, string authorityFile)
    {
        using var authorityKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var authority = new CertificateRequest("CN=Mail tests", authorityKey, HashAlgorithmName.SHA256);
        authority.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var now = TimeProvider.System.GetUtcNow();
        using var root = authority.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        // As with most private authorities, an intermediate that only the server sends issues its certificate.
        using var issuerKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Mail intermediate", issuerKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var intermediate = request.Create(root, now.AddDays(-1), now.AddDays(1), [1]);
        using var issuer = intermediate.CopyWithPrivateKey(issuerKey);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var server = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        server.CertificateExtensions.Add(names.Build());
        // macOS accepts a TLS server certificate only if it has the server authentication key usage.
        server.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new Oid(ServerAuthenticationOid)], critical: false)
        );
        using var issued = server.Create(issuer, now.AddDays(-1), now.AddHours(23), [1, 2, 3, 4]);
        File.WriteAllText(authorityFile, root.ExportCertificatePem());
        settings["key"] = key.ExportPkcs8PrivateKeyPem();
        settings["cert"] = $"{issued.ExportCertificatePem()}\n{intermediate.ExportCertificatePem()}";
    }
}
