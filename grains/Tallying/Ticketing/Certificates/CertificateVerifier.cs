using System.Buffers.Text;
using System.Security.Cryptography.Cose;

namespace Actors.Tallying.Ticketing;

/// <summary>Verifies the text of a QR code that <see cref="CertificateText"/> has signed.</summary>
public static class CertificateVerifier
{
    /// <summary>Returns the certificate's UUID, or null if the text is malformed or none of the keys signed it.</summary>
    public static Guid? Verify(string? text, IEnumerable<SigningKeyInfo> keys)
    {
        if (
            text is null
            || !text.StartsWith(CertificateText.Prefix, StringComparison.Ordinal)
            || Base45.Decode(text.AsSpan(CertificateText.Prefix.Length)) is not { } bytes
        )
        {
            return null;
        }

        try
        {
            var message = CoseMessage.DecodeSign1(bytes);
            return message.Content is { } claims && keys.Any(key => IsSignedBy(message, key))
                ? ClaimsCodec.ReadCertificateId(claims)
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static bool IsSignedBy(CoseSign1Message message, SigningKeyInfo info)
    {
        var point = new ECPoint { X = Base64Url.DecodeFromChars(info.X), Y = Base64Url.DecodeFromChars(info.Y) };
        using var key = ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, Q = point });
        return message.VerifyEmbedded(key);
    }
}
