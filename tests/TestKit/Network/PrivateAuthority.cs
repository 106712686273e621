using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Actors.TestKit;

/// <summary>A root that issues server certificates through an intermediate, which only the server sends.</summary>
public sealed class PrivateAuthority : IDisposable
{
    public const string ServerUsage = "1.3.6.1.5.5.7.3.1";
    public const string ClientUsage = "1.3.6.1.5.5.7.3.2";

    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();
    private readonly X509Certificate2 _intermediate;

    public PrivateAuthority()
    {
        var isAuthority = X509BasicConstraintsExtension.CreateForCertificateAuthority();
        using var unrelated = Create(issuer: null, days: 2, isAuthority);
        using var root = Create(issuer: null, days: 2, isAuthority);
        _intermediate = Create(root, days: 2, isAuthority);
        File.WriteAllLines(BundlePath, [unrelated.ExportCertificatePem(), root.ExportCertificatePem()]);
    }

    /// <summary>A PEM file with an unrelated root, followed by this one.</summary>
    public string BundlePath { get; } = Path.GetTempFileName();

    /// <param name="days">The remaining validity: 1, or -1 for an expired certificate.</param>
    public SslStreamCertificateContext Issue(string host, int days = 1, string usage = ServerUsage)
    {
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(host);
        var usages = new X509EnhancedKeyUsageExtension([new Oid(usage)], critical: false);
        using var issued = Create(_intermediate, days, names.Build(), usages);
        // Windows cannot use an ephemeral key for TLS.
        var server = X509CertificateLoader.LoadPkcs12(issued.Export(X509ContentType.Pkcs12), password: null);
        return SslStreamCertificateContext.Create(server, [_intermediate], offline: true);
    }

    public void Dispose()
    {
        _intermediate.Dispose();
        File.Delete(BundlePath);
    }

    private X509Certificate2 Create(X509Certificate2? issuer, int days, params X509Extension[] extensions)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Guid.NewGuid()}", key, HashAlgorithmName.SHA256);
        foreach (var extension in extensions)
        {
            request.CertificateExtensions.Add(extension);
        }

        if (issuer is null)
        {
            return request.CreateSelfSigned(_now.AddDays(-2), _now.AddDays(days));
        }

        using var issued = request.Create(issuer, _now.AddDays(-2), _now.AddDays(days), Guid.NewGuid().ToByteArray());
        return issued.CopyWithPrivateKey(key);
    }
}
