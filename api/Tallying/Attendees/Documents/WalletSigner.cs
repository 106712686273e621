using System.Security.Cryptography.Pkcs;
using System.Security.Cryptography.X509Certificates;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The operator's Pass Type ID certificate, which signs Wallet passes.</summary>
internal sealed class WalletSigner : IDisposable
{
    private const string UserIdOid = "0.9.2342.19200300.100.1.1";
    private const string OrganisationalUnitOid = "2.5.4.11";

    private readonly X509Certificate2 _certificate;
    private readonly X509Certificate2 _intermediate;
    private readonly Lock _signing = new();

    private WalletSigner(X509Certificate2 certificate, X509Certificate2 intermediate)
    {
        _certificate = certificate;
        _intermediate = intermediate;
        PassTypeId = FindInSubject(certificate, UserIdOid);
        TeamId = FindInSubject(certificate, OrganisationalUnitOid);
        ExpiresAt = new DateTimeOffset(certificate.NotAfter.ToUniversalTime(), TimeSpan.Zero);
    }

    /// <summary>The identifier that Apple has put into the certificate. A pass must name the same.</summary>
    public string PassTypeId { get; }

    public string TeamId { get; }

    public DateTimeOffset ExpiresAt { get; }

    /// <summary>Loads the certificates, or returns null if none is configured. An expired one is loaded too.</summary>
    /// <exception cref="InvalidDataException">A file cannot be used. The message names the setting.</exception>
    public static WalletSigner? Load(WalletOptions options)
    {
        if (options is not { Certificate: { } certificatePath, Intermediate: { } intermediatePath })
        {
            return null;
        }

        var signer = new WalletSigner(
            Read(
                () => X509CertificateLoader.LoadPkcs12FromFile(certificatePath, options.Password),
                $"Wallet:Certificate is '{certificatePath}', which is not a PKCS #12 file that Wallet:Password opens"
            ),
            Read(
                () => X509CertificateLoader.LoadCertificateFromFile(intermediatePath),
                $"Wallet:Intermediate is '{intermediatePath}', which is not a readable certificate"
            )
        );
        if (signer.FindProblem() is { } problem)
        {
            signer.Dispose();
            throw new InvalidDataException(problem);
        }

        return signer;
    }

    /// <summary>Returns a detached CMS signature (RFC 5652) that includes both certificates.</summary>
    public byte[] Sign(byte[] manifest, DateTimeOffset now)
    {
        var signature = new SignedCms(new ContentInfo(manifest), detached: true);
        lock (_signing)
        {
            var signer = new CmsSigner(_certificate) { IncludeOption = X509IncludeOption.EndCertOnly };
            signer.Certificates.Add(_intermediate);
            signer.SignedAttributes.Add(new Pkcs9SigningTime(now.UtcDateTime));
            signature.ComputeSignature(signer);
        }

        return signature.Encode();
    }

    public void Dispose()
    {
        _certificate.Dispose();
        _intermediate.Dispose();
    }

    private static X509Certificate2 Read(Func<X509Certificate2> load, string problem)
    {
        try
        {
            return load();
        }
        catch (Exception exception)
            when (exception is CryptographicException or IOException or UnauthorizedAccessException)
        {
            throw new InvalidDataException($"{problem}: {exception.Message}", exception);
        }
    }

    private static string FindInSubject(X509Certificate2 certificate, string oid) =>
        certificate
            .SubjectName.EnumerateRelativeDistinguishedNames()
            .FirstOrDefault(name => !name.HasMultipleElements && name.GetSingleElementType().Value == oid)
            ?.GetSingleElementValue()
        ?? "";

    private string? FindProblem()
    {
        if (!_certificate.HasPrivateKey)
        {
            return "Wallet:Certificate has no private key. Export the certificate together with its key.";
        }

        if (PassTypeId.Length == 0 || TeamId.Length == 0)
        {
            return "Wallet:Certificate is not a Pass Type ID certificate: its subject has no UID or no OU.";
        }

        return _certificate.Issuer == _intermediate.Subject
            ? null
            : $"Wallet:Intermediate did not issue Wallet:Certificate. Use the certificate of '{_certificate.Issuer}'.";
    }
}
