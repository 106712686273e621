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
        && metadata.Sum(pair => Encoding.UTF8.GetByteCount(pair.Key) + Encoding.UTF8.GetByteCount(pair.Value))
            <= MaxMetadataBytes;

    private static bool HaveValidKeys(ImmutableArray<TextPair> pairs) =>
        pairs.Length <= MaxFieldCount
        && pairs.All(pair => pair.Key.Length is >= 1 and <= MaxKeyLength)
        && pairs.DistinctBy(pair => pair.Key).Count() == pairs.Length;
}
