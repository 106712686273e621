using System.Buffers.Text;

namespace Actors.Tallying.Events;

/// <summary>Creates P-256 keys, computes their IDs and exports their public parts as JWK members.</summary>
internal static class SigningKeys
{
    public static ECDsa Create() => ECDsa.Create(ECCurve.NamedCurves.nistP256);

    /// <summary>Computes a key's ID: the first 8 bytes of the SHA-256 hash of its SubjectPublicKeyInfo.</summary>
    public static byte[] ComputeKeyId(ECDsa key) => SHA256.HashData(key.ExportSubjectPublicKeyInfo())[..8];

    public static SigningKeyInfo GetPublicKeyInfo(ECDsa key, DateTimeOffset createdAt)
    {
        var point = key.ExportParameters(includePrivateParameters: false).Q;
        return new(
            Base64Url.EncodeToString(ComputeKeyId(key)),
            Base64Url.EncodeToString(point.X),
            Base64Url.EncodeToString(point.Y),
            createdAt
        );
    }
}
