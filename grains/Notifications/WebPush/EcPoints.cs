namespace Actors.Notifications;

/// <summary>Encodes and validates P-256 points in Web Push's uncompressed format (SEC 1, section 2.3.3).</summary>
public static class EcPoints
{
    public const int EncodedLength = 1 + 2 * CoordinateBytes;
    public const byte Uncompressed = 4;
    private const int CoordinateBytes = 32;

    public static byte[] Encode(ECPoint point) => [Uncompressed, .. point.X!, .. point.Y!];

    internal static ECPoint Decode(ReadOnlySpan<byte> bytes) =>
        new()
        {
            X = bytes.Slice(1, CoordinateBytes).ToArray(),
            Y = bytes.Slice(1 + CoordinateBytes, CoordinateBytes).ToArray(),
        };

    public static bool IsPoint(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != EncodedLength || bytes[0] != Uncompressed)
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
