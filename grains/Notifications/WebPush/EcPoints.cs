namespace Actors.Notifications;

/// <summary>Encodes and validates P-256 points in Web Push's uncompressed format (SEC 1, section 2.3.3).</summary>
public static class EcPoints
{
    public const int EncodedLength = 1 + 2 * CoordinateBytes;
    public const byte UncompressedPrefix = 4;
    private const int CoordinateBytes = 32;

    public static byte[] Encode(ECPoint point) => [UncompressedPrefix, .. point.X!, .. point.Y!];

    internal static ECPoint Decode(ReadOnlySpan<byte> bytes) =>
        new()
        {
            X = bytes.Slice(1, CoordinateBytes).ToArray(),
            Y = bytes.Slice(1 + CoordinateBytes, CoordinateBytes).ToArray(),
        };

    /// <summary>Checks only the length and the prefix, and not whether the point is on the curve.</summary>
    internal static bool IsUncompressed(ReadOnlySpan<byte> bytes) =>
        bytes.Length == EncodedLength && bytes[0] == UncompressedPrefix;

    public static bool IsValidPoint(ReadOnlySpan<byte> bytes)
    {
        if (!IsUncompressed(bytes))
        {
            return false;
        }

        try
        {
            using var key = ECDiffieHellman.Create(
                new ECParameters { Curve = ECCurve.NamedCurves.nistP256, Q = Decode(bytes) }
            );
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }
}
