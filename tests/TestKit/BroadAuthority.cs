using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Actors.TestKit;

/// <summary>A local certificate authority that has name constraints, but is not limited to servers.</summary>
public static class BroadAuthority
{
    /// <summary>Writes the authority to a data folder, and returns its fingerprint.</summary>
    /// <param name="usages">The OIDs of its extended key usages. Without any, it has no such extension.</param>
    public static string Write(string dataPath, params string[] usages)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Actors on laptop", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, true, 0, critical: true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        request.CertificateExtensions.Add(PermitLocalhostAndIPv4());
        if (usages.Length > 0)
        {
            var oids = new OidCollection();
            Array.ForEach(usages, usage => oids.Add(new Oid(usage)));
            request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(oids, critical: false));
        }

        var now = TimeProvider.System.GetUtcNow();
        using var authority = request.CreateSelfSigned(now.AddYears(-1), now.AddYears(9));
        var folder = Directory.CreateDirectory(Path.Combine(dataPath, "https")).FullName;
        File.WriteAllText(Path.Combine(folder, "ca.key"), key.ExportPkcs8PrivateKeyPem());
        File.WriteAllText(Path.Combine(folder, "ca.crt"), authority.ExportCertificatePem());
        return string.Join(':', authority.GetCertHash(HashAlgorithmName.SHA256).Select(part => $"{part:X2}"));
    }

    private static X509Extension PermitLocalhostAndIPv4()
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        using (writer.PushSequence(new Asn1Tag(TagClass.ContextSpecific, 0)))
        {
            using (writer.PushSequence())
            {
                writer.WriteOctetString("localhost"u8, new Asn1Tag(TagClass.ContextSpecific, 2));
            }

            using (writer.PushSequence())
            {
                writer.WriteOctetString(new byte[8], new Asn1Tag(TagClass.ContextSpecific, 7));
            }
        }

        return new X509Extension("2.5.29.30", writer.Encode(), critical: true);
    }
}
