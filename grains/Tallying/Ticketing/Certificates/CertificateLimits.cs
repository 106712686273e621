namespace Actors.Tallying.Ticketing;

/// <summary>The size limits for a certificate's data and metadata.</summary>
public static class CertificateLimits
{
    /// <summary>
    /// The maximum size of a certificate's data fields. With this much data, the signed certificate still fits in a
    /// QR code at error correction level M.
    /// </summary>
    public const int MaxDataBytes = 1_400;

    private const int MaxFieldCount = 64;
    public const int MaxKeyLength = 100;
    private const int MaxMetadataBytes = 32_768;

    /// <summary>
    /// Returns whether a certificate's fields are within the count and size limits and have unique keys.
    /// </summary>
    public static bool AreSatisfiedBy(ImmutableArray<TextPair> data, ImmutableArray<TextPair> metadata) =>
        HaveValidKeys(data)
        && HaveValidKeys(metadata)
        && ClaimsCodec.GetEncodedByteCount(data) <= MaxDataBytes
        && CountBytes(metadata) <= MaxMetadataBytes;

    /// <summary>Returns whether a certificate's fields and barcodes are within the limits.</summary>
    internal static bool AreSatisfiedBy(CertificateInfo certificate) =>
        AreSatisfiedBy(certificate.Data, certificate.Metadata)
        && (certificate.Barcodes?.Length ?? 0) <= Barcodes.MaxPerCertificate;

    private static int CountBytes(ImmutableArray<TextPair> pairs)
    {
        var bytes = 0;
        foreach (var (key, value) in pairs)
        {
            bytes += Encoding.UTF8.GetByteCount(key) + Encoding.UTF8.GetByteCount(value);
        }

        return bytes;
    }

    private static bool HaveValidKeys(ImmutableArray<TextPair> pairs)
    {
        if (pairs.Length > MaxFieldCount)
        {
            return false;
        }

        for (var index = 0; index < pairs.Length; index++)
        {
            var key = pairs[index].Key;
            if (key.Length is 0 or > MaxKeyLength || pairs.IndexOfKey(key) != index)
            {
                return false;
            }
        }

        return true;
    }
}
