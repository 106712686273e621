using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Actors.ApiKit;

/// <summary>A Pass Type ID certificate from a made-up authority, in a temporary folder.</summary>
public sealed class TestWalletCertificate : IDisposable
{
    private const string Password = "wallet-password";

    // Generating an RSA key is slow, so all certificates use the same two.
    private static readonly RSAParameters s_authorityKey = GenerateKey();
    private static readonly RSAParameters s_passKey = GenerateKey();

    /// <param name="daysLeft">The days until the certificate expires. A negative number makes it expired.</param>
    public TestWalletCertificate(int daysLeft = 300)
    {
        var now = TimeProvider.System.GetUtcNow();
        using var authorityKey = RSA.Create(s_authorityKey);
        var authority = CreateRequest(new X500DistinguishedName("CN=Wallet tests"), authorityKey);
        authority.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        using var root = authority.CreateSelfSigned(now.AddYears(-2), now.AddYears(2));
        File.WriteAllText(AuthorityPath, root.ExportCertificatePem());

        var subject = new X500DistinguishedNameBuilder();
        subject.Add("0.9.2342.19200300.100.1.1", "pass.org.example.tickets");
        subject.AddCommonName("Pass Type ID: pass.org.example.tickets");
        subject.AddOrganizationalUnitName("TEAM123456");
        using var key = RSA.Create(s_passKey);
        var request = CreateRequest(subject.Build(), key);
        using var issued = request.Create(root, now.AddYears(-1), now.AddDays(daysLeft), [1, 2, 3, 4]);
        using var withKey = issued.CopyWithPrivateKey(key);
        File.WriteAllBytes(CertificatePath, withKey.Export(X509ContentType.Pkcs12, Password));
    }

    public string Folder { get; } = Directory.CreateTempSubdirectory("actors-wallet-").FullName;

    public string AuthorityPath => Path.Combine(Folder, "authority.pem");

    public string CertificatePath => Path.Combine(Folder, "pass.p12");

    public TallyApi CreateApi() =>
        new()
        {
            Settings =
            {
                ["Wallet:Certificate"] = CertificatePath,
                ["Wallet:Password"] = Password,
                ["Wallet:Intermediate"] = AuthorityPath,
            },
        };

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private static RSAParameters GenerateKey()
    {
        using var key = RSA.Create(2048);
        return key.ExportParameters(includePrivateParameters: true);
    }

    private static CertificateRequest CreateRequest(X500DistinguishedName subject, RSA key) =>
        new(subject, key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
}
