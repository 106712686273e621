using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Actors.Http;

/// <summary>Validates the certificates of other servers against the system's roots and private ones.</summary>
public static class ServerCertificates
{
    private const string ServerAuthenticationOid = "1.3.6.1.5.5.7.3.1";

    /// <summary>Returns the callback for a TLS client, or null if the system's validation is sufficient.</summary>
    /// <param name="authorityFiles">PEM files. Each handshake reads them, so a new root needs no restart.</param>
    public static RemoteCertificateValidationCallback? CreateValidator(params string?[] authorityFiles)
    {
        string[] files = [.. authorityFiles.OfType<string>()];
        if (files.Length == 0)
        {
            return null;
        }

        var isPrivatelyIssued = CreateExclusiveValidator(files);
        return (sender, certificate, chain, errors) =>
            errors is SslPolicyErrors.None || isPrivatelyIssued(sender, certificate, chain, errors);
    }

    /// <summary>Returns a callback that trusts the roots in these PEM files instead of the system's.</summary>
    internal static RemoteCertificateValidationCallback CreateExclusiveValidator(params string[] authorityFiles) =>
        (_, certificate, chain, errors) =>
            errors is SslPolicyErrors.None or SslPolicyErrors.RemoteCertificateChainErrors
            && certificate is X509Certificate2 server
            && chain is not null
            && IsIssuedByAny(authorityFiles, server, chain);

    /// <summary>Returns the certificates of a PEM file, or none if it cannot be read.</summary>
    internal static X509Certificate2Collection ReadAuthorities(string file)
    {
        try
        {
            var authorities = new X509Certificate2Collection();
            authorities.ImportFromPemFile(file);
            return authorities;
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            return [];
        }
    }

    private static bool IsIssuedByAny(string[] files, X509Certificate2 server, X509Chain presented)
    {
        if (presented.ChainStatus.Any(status => status.Status.HasFlag(X509ChainStatusFlags.Revoked)))
        {
            return false;
        }

        using var chain = new X509Chain();
        var policy = chain.ChainPolicy;
        policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        policy.CustomTrustStore.AddRange(files.SelectMany(ReadAuthorities).ToArray());
        policy.ApplicationPolicy.Add(new Oid(ServerAuthenticationOid));
        // Private authorities rarely publish a revocation list that can be reached.
        policy.RevocationMode = X509RevocationMode.NoCheck;
        // The intermediates that the server has sent, and those that the system has already found.
        policy.ExtraStore.AddRange(presented.ChainPolicy.ExtraStore);
        policy.ExtraStore.AddRange(presented.ChainElements.Select(element => element.Certificate).ToArray());
        policy.DisableCertificateDownloads = true;
        return chain.Build(server);
    }
}
