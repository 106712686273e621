using System.Buffers.Text;
using System.Formats.Cbor;
using System.Security.Cryptography.Cose;

namespace Actors.Tallying;

/// <summary>The text of a certificate's QR code: <c>AC1:</c> and base45 of a COSE_Sign1 message (RFC 9052, ES256). Readers check it, offline too; the server never has to.</summary>
internal static class CertificateText
{
    public const string Prefix = "AC1:";

    public static string Sign(ReadOnlySpan<byte> claims, ECDsa key)
    {
        var header = new CoseHeaderMap();
        header.Add(CoseHeaderLabel.KeyIdentifier, SigningKeys.KeyId(key));
        return Prefix
            + Base45.Encode(
                CoseSign1Message.SignEmbedded(claims, new CoseSigner(key, HashAlgorithmName.SHA256, header))
            );
    }
}

/// <summary>P-256 keys: their ids, their public halves as JWK members.</summary>
internal static class SigningKeys
{
    public static ECDsa Create() => ECDsa.Create(ECCurve.NamedCurves.nistP256);

    /// <summary>First 8 bytes of SHA-256 of the SubjectPublicKeyInfo.</summary>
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

/// <summary>What a certificate's QR code says.</summary>
/// <param name="Id">The certificate's uuid (claim <c>cti</c>).</param>
/// <param name="IssuedAt">Its version (<c>iat</c>), seconds since the Unix epoch.</param>
/// <param name="NotBefore">Not valid before (<c>nbf</c>), or null.</param>
/// <param name="Expires">Not valid from then on (<c>exp</c>), or null.</param>
public sealed record CertificateClaims(
    Guid Id,
    long IssuedAt,
    long? NotBefore,
    long? Expires,
    ImmutableArray<TextPair> Data
);

/// <summary>The CWT claims map (RFC 8392) of a certificate, in deterministic CBOR.</summary>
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

    /// <summary>How many bytes these entries take in a certificate.</summary>
    public static int DataLength(ImmutableArray<TextPair> data)
    {
        return 2 + data.Sum(entry => TextLength(entry.Key) + TextLength(entry.Value));

        static int TextLength(string text)
        {
            var bytes = Encoding.UTF8.GetByteCount(text);
            return bytes
                + (
                    bytes < 24 ? 1
                    : bytes < 256 ? 2
                    : 3
                );
        }
    }
}

/// <summary>How much a certificate may say.</summary>
internal static class CertificateLimits
{
    /// <summary>Bytes that the data may take in the QR code; with everything else it then fits the largest one at level Q.</summary>
    public const int MaxDataBytes = 1_400;

    private const int MaxEntries = 64;
    private const int MaxKeyLength = 100;
    private const int MaxMetadataBytes = 32_768;

    /// <summary>Whether the entries are few and short enough, and no key comes twice.</summary>
    public static bool Allow(ImmutableArray<TextPair> data, ImmutableArray<TextPair> metadata) =>
        HaveGoodKeys(data)
        && HaveGoodKeys(metadata)
        && ClaimsCodec.DataLength(data) <= MaxDataBytes
        && metadata.Sum(pair => Encoding.UTF8.GetByteCount(pair.Key) + Encoding.UTF8.GetByteCount(pair.Value))
            <= MaxMetadataBytes;

    private static bool HaveGoodKeys(ImmutableArray<TextPair> pairs) =>
        pairs.Length <= MaxEntries
        && pairs.All(pair => pair.Key.Length is >= 1 and <= MaxKeyLength)
        && pairs.DistinctBy(pair => pair.Key).Count() == pairs.Length;
}

/// <summary>Base45 (RFC 9285): bytes in the alphabet of a QR code's alphanumeric mode.</summary>
internal static class Base45
{
    private const string Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

    /// <summary>Encodes bytes: two as three characters, a last single one as two.</summary>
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
