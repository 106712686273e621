using System.Security.Cryptography.Cose;

namespace Actors.Tallying.Ticketing;

/// <summary>
/// Creates the text of a certificate's QR code: <c>AC1:</c> followed by a COSE_Sign1 message (RFC 9052, ES256) in
/// Base45. Reader pages verify the signature themselves, which they can do offline.
/// </summary>
internal static class CertificateText
{
    public const string Prefix = "AC1:";

    public static string Sign(ReadOnlySpan<byte> claims, CoseSigner signer) =>
        Prefix + Base45.Encode(CoseSign1Message.SignEmbedded(claims, signer));

    /// <summary>Creates a signer to keep, because computing the key's ID costs more than a signature.</summary>
    public static CoseSigner CreateSigner(ECDsa key)
    {
        var header = new CoseHeaderMap();
        header.Add(CoseHeaderLabel.KeyIdentifier, SigningKeys.ComputeKeyId(key));
        return new CoseSigner(key, HashAlgorithmName.SHA256, header);
    }
}
