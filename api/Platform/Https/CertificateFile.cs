using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Actors.Api.Https;

/// <summary>A TLS certificate with its chain and key. It keeps the last version that could be read.</summary>
/// <param name="keyPath">The PEM file of the key, or null if <paramref name="path"/> is a PKCS #12 file.</param>
internal sealed class CertificateFile(string path, string? keyPath, string? password)
{
    private byte[] _loadedHash = [];
    private volatile ImmutableHashSet<string> _thumbprints = [];
    private volatile SslStreamCertificateContext? _current;
    private volatile string? _problem;

    public SslStreamCertificateContext? Current => _current;

    public CertificateState State =>
        _current?.TargetCertificate is { } served
            ? new(path, new(served.NotBefore.ToUniversalTime()), new(served.NotAfter.ToUniversalTime()), _problem)
            : new(path, ValidFrom: null, ValidUntil: null, _problem);

    public bool HasHeld(X509Certificate certificate) => _thumbprints.Contains(certificate.GetCertHashString());

    public void Reload()
    {
        try
        {
            var content = File.ReadAllBytes(path);
            var key = keyPath is null ? [] : File.ReadAllBytes(keyPath);
            var hash = SHA256.HashData([.. content, .. key]);
            if (!hash.AsSpan().SequenceEqual(_loadedHash))
            {
                // The previous certificate is left to the garbage collector, because a handshake may be using it.
                var loaded = keyPath is null ? LoadPkcs12(content) : LoadPem(content, key);
                _thumbprints = _thumbprints.Add(loaded.TargetCertificate.GetCertHashString());
                _current = loaded;
                _loadedHash = hash;
            }

            _problem = null;
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException
            )
        {
            // A renewal may have written the certificate, but not yet its key.
            _problem = exception.Message;
        }
    }

    private SslStreamCertificateContext LoadPkcs12(byte[] content)
    {
        var chain = X509CertificateLoader.LoadPkcs12Collection(content, password);
        var leaf = chain.FirstOrDefault(certificate => certificate.HasPrivateKey)
            ?? throw new CryptographicException("The file contains no private key.");
        return SslStreamCertificateContext.Create(leaf, chain, offline: true);
    }

    private SslStreamCertificateContext LoadPem(byte[] content, byte[] key)
    {
        var chainText = Encoding.UTF8.GetString(content);
        var keyText = Encoding.UTF8.GetString(key);
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(chainText);
        using var ephemeral = string.IsNullOrEmpty(password)
            ? X509Certificate2.CreateFromPem(chainText, keyText)
            : X509Certificate2.CreateFromEncryptedPem(chainText, keyText, password);

        // Windows cannot serve TLS with a key that was read from PEM.
        var leaf = X509CertificateLoader.LoadPkcs12(ephemeral.Export(X509ContentType.Pkcs12), password: null);
        return SslStreamCertificateContext.Create(leaf, chain, offline: true);
    }
}

/// <summary>The validity of the certificate that is served from a file. It is unknown if none could be read.</summary>
/// <param name="Problem">Why the file's current contents are not served, or null.</param>
internal sealed record CertificateState(
    string Path,
    DateTimeOffset? ValidFrom,
    DateTimeOffset? ValidUntil,
    string? Problem
);
