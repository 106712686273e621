using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace Actors.SystemTests.Faults;

public sealed class CertificateRenewalTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly int _port = LoopbackPorts.Allocate();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Certificate_ThatIsAboutToExpire_IsReportedUntilItsRenewedFilesAreServed()
    {
        var certificateFile = Path.Combine(_folder.Path, "cert.pem");
        var keyFile = Path.Combine(_folder.Path, "key.pem");
        var plainUrl = $"http://127.0.0.1:{LoopbackPorts.Allocate()}";
        var expiring = CreateCertificate(daysLeft: 2);
        var renewed = CreateCertificate(daysLeft: 89);
        await File.WriteAllTextAsync(certificateFile, expiring.Pem, Cancellation);
        await File.WriteAllTextAsync(keyFile, expiring.Key, Cancellation);
        await using var api = ApiProcess.Start(
            "--urls",
            $"{plainUrl};https://127.0.0.1:{_port}",
            $"--Kestrel:Certificates:Default:Path={certificateFile}",
            $"--Kestrel:Certificates:Default:KeyPath={keyFile}"
        );
        await Poll.UntilAsync(() => api.Output.Contains("Staff sign in", StringComparison.Ordinal), Cancellation);
        using var admin = new HttpClient { BaseAddress = new(plainUrl) };
        admin.DefaultRequestHeaders.Authorization = new("Bearer", ApiProcess.AdminToken);
        await admin.WaitForStatusProblemAsync("The TLS certificate expires");

        await File.WriteAllTextAsync(certificateFile, renewed.Pem, Cancellation);
        await admin.WaitForStatusProblemAsync("cannot be loaded");
        Assert.True(await IsServedAsync(expiring.Thumbprint));

        await File.WriteAllTextAsync(keyFile, renewed.Key, Cancellation);
        await Poll.UntilAsync(() => IsServedAsync(renewed.Thumbprint), Cancellation);
        Assert.DoesNotContain("TLS", await admin.GetStringAsync("/api/status", Cancellation), StringComparison.Ordinal);
    }

    private static (string Pem, string Key, string Thumbprint) CreateCertificate(int daysLeft)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var end = TimeProvider.System.GetUtcNow().AddDays(daysLeft);
        using var certificate = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            end.AddDays(-90),
            end
        );
        return (certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem(), certificate.Thumbprint);
    }

    private async Task<bool> IsServedAsync(string thumbprint)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, _port, Cancellation);
        await using var tls = new SslStream(client.GetStream());
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = "localhost",
            RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null,
        };
        await tls.AuthenticateAsClientAsync(options, Cancellation);
        return tls.RemoteCertificate!.GetCertHashString() == thumbprint;
    }
}
