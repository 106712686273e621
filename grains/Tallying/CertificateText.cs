using System.Buffers.Text;
using System.Formats.Cbor;
using System.Security.Cryptography.Cose;

namespace Actors.Tallying;

/// <summary>
/// Creates the text of a certificate's QR code: <c>AC1:</c> followed by a COSE_Sign1 message (RFC 9052, ES256) in
/// Base45. Only reader pages verify the signature, which they can do offline.
/// </summary>
internal static class CertificateText
{
    public const string Prefix = "AC1:";

    public static string Sign(ReadOnlySpan<byte> claims, ECDsa key)
    {
        var header = new CoseHeaderMap();
        header.Add(CoseHeaderLabel.KeyIdentifier, SigningKeys.KeyId(key));
        var message = CoseSign1Message.SignEmbedded(claims, new CoseSigner(key, HashAlgorithmName.SHA256, header));
        return Prefix + Base45.Encode(message);
    }
}

/// <summary>Creates P-256 keys, computes their IDs and exports their public parts as JWK members.</summary>
internal static class SigningKeys
{
    public static ECDsa Create() => ECDsa.Create(ECCurve.NamedCurves.nistP256);

    /// <summary>Returns the first 8 bytes of the SHA-256 hash of the SubjectPublicKeyInfo.</summary>
    public static byte[] KeyId(ECDsa key) => SHA256.HashData(key.ExportSubjectPublicKeyInfo())[..8];

    public static SigningKeyInfo Describe(ECDsa key, DateTimeOffset createdAt)
    {
        var point = key.ExportParameters(includePrivateParameters: false).Q;
        return new(
            Base64Url.EncodeToString(KeyId(key)),
            Base64Url.EncodeToString(point.X),
            Base64Url.EncodeToString(point.Y),
            createdAt
        );
    }
}

/// <summary>The signed claims in a certificate's QR code. Times are in seconds since the Unix epoch.</summary>
/// <param name="Id">The certificate's UUID (<c>cti</c>).</param>
/// <param name="IssuedAt">The time of signing, which is also the certificate's version (<c>iat</c>).</param>
/// <param name="NotBefore">The inclusive start of the validity period (<c>nbf</c>), or null.</param>
/// <param name="Expires">The exclusive end of the validity period (<c>exp</c>), or null.</param>
public sealed record CertificateClaims(
    Guid Id,
    long IssuedAt,
    long? NotBefore,
    long? Expires,
    ImmutableArray<TextPair> Data
);

/// <summary>Encodes a certificate's claims as a CWT claims map (RFC 8392) in deterministic CBOR.</summary>
internal static class ClaimsCodec
{
    private const int Expires = 4;
    private const int NotBefore = 5;
    private const int IssuedAt = 6;
    private const int CertificateId = 7;

    /// <summary>A private claim (RFC 8392 §9.1.1 leaves everything below -65536 to private use).</summary>
    private const int Data = -65537;

    public static byte[] Encode(CertificateClaims claims)
    {
        var writer = new CborWriter(CborConformanceMode.Canonical);
        writer.WriteStartMap(3 + (claims.Expires is null ? 0 : 1) + (claims.NotBefore is null ? 0 : 1));
        WriteTime(Expires, claims.Expires);
        WriteTime(NotBefore, claims.NotBefore);
        WriteTime(IssuedAt, claims.IssuedAt);
        writer.WriteInt32(CertificateId);
        writer.WriteByteString(claims.Id.ToByteArray(bigEndian: true));
        writer.WriteInt32(Data);
        writer.WriteStartMap(claims.Data.Length);
        foreach (var (key, value) in claims.Data)
        {
            writer.WriteTextString(key);
            writer.WriteTextString(value);
        }

        writer.WriteEndMap();
        writer.WriteEndMap();
        return writer.Encode();

        void WriteTime(int claim, long? seconds)
        {
            if (seconds is { } value)
            {
                writer.WriteInt32(claim);
                writer.WriteInt64(value);
            }
        }
    }

    /// <summary>Returns the size of the data entries in CBOR, in bytes.</summary>
    public static int GetDataLength(ImmutableArray<TextPair> data)
    {
        const int MaxMapHeaderLength = 2;
        return MaxMapHeaderLength + data.Sum(entry => TextLength(entry.Key) + TextLength(entry.Value));

        static int TextLength(string text)
        {
            var bytes = Encoding.UTF8.GetByteCount(text);
            var headerLength = bytes switch
            {
                < 24 => 1,
                < 256 => 2,
                _ => 3,
            };
            return headerLength + bytes;
        }
    }
}

/// <summary>The size limits for a certificate's data and metadata.</summary>
internal static class CertificateLimits
{
    /// <summary>With this much data, a certificate still fits the largest QR code at error correction Q.</summary>
    public const int MaxDataBytes = 1_400;

    private const int MaxEntries = 64;
    private const int MaxKeyLength = 100;
    private const int MaxMetadataBytes = 32_768;

    /// <summary>Returns whether the entries are within the count and size limits and have unique keys.</summary>
    public static bool Allow(ImmutableArray<TextPair> data, ImmutableArray<TextPair> metadata) =>
        HaveValidKeys(data)
        && HaveValidKeys(metadata)
        && ClaimsCodec.GetDataLength(data) <= MaxDataBytes
        && metadata.Sum(pair => Encoding.UTF8.GetByteCount(pair.Key) + Encoding.UTF8.GetByteCount(pair.Value))
            <= MaxMetadataBytes;

    private static bool HaveValidKeys(ImmutableArray<TextPair> pairs) =>
        pairs.Length <= MaxEntries
        && pairs.All(pair => pair.Key.Length is >= 1 and <= MaxKeyLength)
        && pairs.DistinctBy(pair => pair.Key).Count() == pairs.Length;
}

/// <summary>The Base45 encoding (RFC 9285), which uses the alphabet of a QR code's alphanumeric mode.</summary>
internal static class Base45
{
    private const string Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

    /// <summary>Encodes each pair of bytes as three characters, and a trailing single byte as two.</summary>
    public static string Encode(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length * 3 / 2 + 1);
        while (bytes is [var high, var low, .. var rest])
        {
            var value = high << 8 | low;
            text.Append(Alphabet[value % 45]).Append(Alphabet[value / 45 % 45]).Append(Alphabet[value / (45 * 45)]);
            bytes = rest;
        }

        return bytes is [var last]
            ? text.Append(Alphabet[last % 45]).Append(Alphabet[last / 45]).ToString()
            : text.ToString();
    }
}
