using System.Formats.Cbor;

namespace Actors.Tallying.Ticketing;

/// <summary>Encodes a certificate's claims as a CWT claims map (RFC 8392) in deterministic CBOR.</summary>
internal static class ClaimsCodec
{
    private const int ExpiresClaim = 4;
    private const int NotBeforeClaim = 5;
    private const int IssuedAtClaim = 6;
    private const int CertificateIdClaim = 7;

    /// <summary>
    /// The claim key for the certificate's data fields. Keys below -65536 are for private use (RFC 8392 §9.1.1).
    /// </summary>
    private const int DataClaim = -65537;

    public static byte[] Encode(CertificateClaims claims)
    {
        var writer = new CborWriter(CborConformanceMode.Canonical);
        writer.WriteStartMap(3 + (claims.Expires is null ? 0 : 1) + (claims.NotBefore is null ? 0 : 1));
        WriteTime(ExpiresClaim, claims.Expires);
        WriteTime(NotBeforeClaim, claims.NotBefore);
        WriteTime(IssuedAtClaim, claims.IssuedAt);
        writer.WriteInt32(CertificateIdClaim);
        writer.WriteByteString(claims.Id.ToByteArray(bigEndian: true));
        writer.WriteInt32(DataClaim);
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

    /// <summary>Returns the UUID in the claims that <see cref="Encode"/> has written.</summary>
    public static Guid ReadCertificateId(ReadOnlyMemory<byte> claims)
    {
        var reader = new CborReader(claims);
        reader.ReadStartMap();
        while (reader.ReadInt32() != CertificateIdClaim)
        {
            reader.SkipValue();
        }

        return new Guid(reader.ReadByteString(), bigEndian: true);
    }

    /// <summary>Returns how many bytes a certificate's key-value pairs take when they are encoded as CBOR.</summary>
    public static int GetEncodedByteCount(ImmutableArray<TextPair> data)
    {
        const int MaxMapHeaderLength = 2;
        var total = MaxMapHeaderLength;
        foreach (var (key, value) in data)
        {
            total += TextLength(key) + TextLength(value);
        }

        return total;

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
