using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Notifications;

/// <summary>The key pair that identifies this installation to push services (RFC 8292, section 2).</summary>
public sealed class VapidKeyPair(string publicKey, string privateKey)
{
    private static readonly byte[] s_curveOrder = Convert.FromHexString(
        "FFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551"
    );

    /// <summary>The uncompressed P-256 point: 65 bytes, encoded as base64url.</summary>
    public string PublicKey => publicKey;

    /// <summary>The P-256 private key: 32 bytes, encoded as base64url.</summary>
    public string PrivateKey => privateKey;

    public static VapidKeyPair Create() => FromPrivateKey(GeneratePrivateKey())!;

    internal static byte[] GeneratePrivateKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportParameters(includePrivateParameters: true).D!;
    }

    /// <summary>Parses and validates a configured pair. Accepts base64url or base64, with or without padding.</summary>
    internal static bool TryParse(
        string publicKey,
        string privateKey,
        [NotNullWhen(true)] out VapidKeyPair? pair,
        [NotNullWhen(false)] out string? error
    )
    {
        pair = Decode(privateKey) is { } secret ? FromPrivateKey(secret) : null;
        if (pair is null)
        {
            error = "Push:PrivateKey must be a key of P-256: 32 bytes as base64url. Generate a pair with actors vapid.";
            return false;
        }

        if (
            Decode(publicKey) is not { Length: EcPoints.EncodedLength } point
            || point[0] != EcPoints.UncompressedPrefix
        )
        {
            error =
                "Push:PublicKey must be 65 bytes as base64url (an uncompressed P-256 point). "
                + "Generate a pair with actors vapid.";
            return false;
        }

        if (pair.PublicKey != Base64Url.EncodeToString(point))
        {
            error = "Push:PublicKey does not belong to Push:PrivateKey, so push services would reject every message.";
            return false;
        }

        error = null;
        return true;
    }

    /// <summary>Derives the key pair from a private key, or returns null if the key is invalid.</summary>
    internal static VapidKeyPair? FromPrivateKey(byte[] secret)
    {
        // With OpenSSL, .NET derives a public key from a scalar that is out of range (SEC 1, section 3.2.1).
        if (secret.Length != s_curveOrder.Length || secret.AsSpan().SequenceCompareTo(s_curveOrder) >= 0)
        {
            return null;
        }

        try
        {
            using var key = ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = secret });
            var point = EcPoints.Encode(key.ExportParameters(includePrivateParameters: false).Q);
            return new VapidKeyPair(Base64Url.EncodeToString(point), Base64Url.EncodeToString(secret));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static byte[]? Decode(string text)
    {
        var url = text.Trim().TrimEnd('=').Replace('+', '-').Replace('/', '_');
        return Base64Url.IsValid(url) ? Base64Url.DecodeFromChars(url) : null;
    }
}
