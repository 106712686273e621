using System.Buffers.Binary;
using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Tallying;

/// <summary>Caches campaign secrets for the lifetime of the process, because a secret never changes.</summary>
internal sealed class CertificateSecrets(IGrainFactory grains)
{
    private readonly ConcurrentDictionary<string, CertificateSecret> _cache = new(StringComparer.Ordinal);

    /// <summary>Returns a campaign's secret, or null if the campaign does not exist.</summary>
    public async ValueTask<CertificateSecret?> FindAsync(string campaign)
    {
        if (_cache.TryGetValue(campaign, out var cached))
        {
            return cached;
        }

        if (await grains.GetCampaignGrain(campaign).GetSecretAsync() is not { } secret)
        {
            return null;
        }

        return _cache.GetOrAdd(campaign, new CertificateSecret(secret));
    }
}

/// <summary>
/// Derives credentials and IDs from a campaign's secret with HMAC-SHA-256 (RFC 2104). Every reader knows the UUIDs of
/// certificates, so a UUID alone must not grant access.
/// </summary>
internal sealed class CertificateSecret(ImmutableArray<byte> secret)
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

/// <summary>
/// The code printed under a QR code for manual entry: the first 40 bits of an HMAC, as 8 characters of Crockford's
/// Base32 (see <see cref="CertificateSecret.GetShortCode"/>). Readers cannot resolve it offline, as they lack the secret.
/// </summary>
internal static class ShortCode
{
    private const int Length = 8;
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int BitsPerCharacter = 5;
    private const int MaxInputLength = 64;

    /// <summary>Encodes the first 40 bits of a hash.</summary>
    public static string FromHash(ReadOnlySpan<byte> hash)
    {
        var bits = BinaryPrimitives.ReadUInt64BigEndian(hash);
        var code = new char[Length];
        for (var i = 0; i < Length; i++)
        {
            code[i] = Alphabet[(int)(bits >> (64 - BitsPerCharacter))];
            bits <<= BitsPerCharacter;
        }

        return new string(code);
    }

    /// <summary>Formats a code for printing, as XXXX-XXXX.</summary>
    public static string Format(string code) => $"{code[..4]}-{code[4..]}";

    /// <summary>Parses a typed code, ignoring case, dashes and white space. I and L are read as 1, O as 0.</summary>
    public static bool TryParse(string? typed, [NotNullWhen(true)] out string? code)
    {
        var characters = typed is { Length: <= MaxInputLength }
            ? typed.Where(c => c is not '-' && !char.IsWhiteSpace(c))
            : [];
        code = string.Concat(
            characters.Select(c =>
                char.ToUpperInvariant(c) switch
                {
                    'I' or 'L' => '1',
                    'O' => '0',
                    var other => other,
                }
            )
        );
        return code.Length == Length && code.All(Alphabet.Contains);
    }
}
