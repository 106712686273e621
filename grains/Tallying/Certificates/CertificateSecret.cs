using System.Buffers.Text;

namespace Actors.Tallying;

/// <summary>
/// Derives credentials and IDs from a campaign's secret with HMAC-SHA-256 (RFC 2104). Every reader knows the UUIDs of
/// certificates, so a UUID alone must not grant access.
/// </summary>
public sealed class CertificateSecret(ImmutableArray<byte> secret)
{
    private const int KeyBytes = 16;

    /// <summary>Returns the access key for the URL of a certificate's QR code: 22 base64url characters.</summary>
    public string GetAccessKey(Guid certificate) =>
        Base64Url.EncodeToString(Hash("key", certificate).AsSpan(0, KeyBytes));

    public bool VerifyAccessKey(Guid certificate, string key) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(key),
            Encoding.UTF8.GetBytes(GetAccessKey(certificate))
        );

    /// <summary>Returns the 8-character short code that is printed under the QR code for manual entry.</summary>
    public string GetShortCode(Guid certificate) => ShortCode.FromHash(Hash("code", certificate));

    /// <summary>
    /// Returns the UUID that replaces a lost certificate or reader. It is deterministic, but cannot be computed from
    /// the lost UUID without the secret.
    /// </summary>
    public Guid GetReplacementId(Guid lost) => HashedUuid.Create(Hash("replacement", lost));

    /// <summary>Returns a deterministic UUID for an imported attendee that does not reveal their identity.</summary>
    public Guid GetAttendeeId(string person) =>
        HashedUuid.Create(HMACSHA256.HashData(secret.AsSpan(), Encoding.UTF8.GetBytes($"person:{person}")));

    /// <summary>
    /// Creates the key that signs phones' passes. It is independent of certificate signing and of key rotation.
    /// </summary>
    public ECDsa CreatePassKey()
    {
        var scalar = Hash("pass", Guid.Empty);
        // Clear the top bit to keep the scalar below the order of the curve.
        scalar[0] &= 0x7F;
        return ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = scalar });
    }

    private byte[] Hash(string purpose, Guid certificate) =>
        HMACSHA256.HashData(secret.AsSpan(), Encoding.UTF8.GetBytes($"{purpose}:{certificate:D}"));
}
