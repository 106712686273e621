using System.Buffers.Binary;
using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Tallying;

/// <summary>The secrets of campaigns; one never changes, so each process asks for it once.</summary>
internal sealed class CertificateSecrets(IGrainFactory grains)
{
    private readonly ConcurrentDictionary<string, CertificateSecret> _known = new(StringComparer.Ordinal);

    /// <summary>A campaign's secret, or null when there is no such campaign.</summary>
    public async ValueTask<CertificateSecret?> FindAsync(string campaign) =>
        _known.TryGetValue(campaign, out var known) ? known
        : await grains.GetCampaignGrain(campaign).GetSecretAsync() is { } secret
            ? _known.GetOrAdd(campaign, new CertificateSecret(secret))
        : null;
}

/// <summary>
/// Makes what opens a certificate out of its uuid, which every reader knows and which therefore opens nothing:
/// HMAC-SHA-256 (RFC 2104) under a secret that stays on the servers.
/// </summary>
internal sealed class CertificateSecret(ImmutableArray<byte> secret)
{
    private const int KeyBytes = 16;

    /// <summary>The key in the address of a certificate's QR code: 22 characters of base64url.</summary>
    public string KeyOf(Guid certificate) => Base64Url.EncodeToString(Hash("key", certificate).AsSpan(0, KeyBytes));

    public bool IsKeyOf(Guid certificate, string key) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(key),
            Encoding.UTF8.GetBytes(KeyOf(certificate))
        );

    /// <summary>The code under a QR code that a person can type, 8 characters.</summary>
    public string CodeOf(Guid certificate) => ShortCode.Of(Hash("code", certificate));

    /// <summary>The uuid that replaces a lost certificate or reader: always the same, and unknown to whoever has found the lost one.</summary>
    public Guid ReplacementOf(Guid lost) => HashedUuid.Of(Hash("replacement", lost));

    /// <summary>The uuid of an imported person: the same each time, and telling nothing of who it is.</summary>
    public Guid IdOf(string person) =>
        HashedUuid.Of(HMACSHA256.HashData(secret.AsSpan(), Encoding.UTF8.GetBytes($"person:{person}")));

    /// <summary>The key that signs the passes of phones. It signs no certificate, and stays when those keys are rotated.</summary>
    public ECDsa CreatePassKey()
    {
        var scalar = Hash("pass", Guid.Empty);
        // below the order of the curve
        scalar[0] &= 0x7F;
        return ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = scalar });
    }

    private byte[] Hash(string use, Guid certificate) =>
        HMACSHA256.HashData(secret.AsSpan(), Encoding.UTF8.GetBytes($"{use}:{certificate:D}"));
}

/// <summary>
/// The code under a QR code that a person can type: 8 characters of Crockford's base32, the first 40 bits of a hash under
/// the campaign's secret (<see cref="CertificateSecret.CodeOf"/>). Only the server can tell whose it is.
/// </summary>
internal static class ShortCode
{
    private const int Length = 8;
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int MaxTyped = 64;

    /// <summary>The code that the first 40 bits of a hash make.</summary>
    public static string Of(ReadOnlySpan<byte> hash)
    {
        var bits = BinaryPrimitives.ReadUInt64BigEndian(hash);
        return string.Concat(Enumerable.Range(1, Length).Select(place => Alphabet[(int)(bits >> 64 - 5 * place & 31)]));
    }

    /// <summary>As printed: XXXX-XXXX.</summary>
    public static string Format(string code) => $"{code[..4]}-{code[4..]}";

    /// <summary>Reads a typed code: case, dashes and blanks do not matter, I and L are 1, O is 0.</summary>
    public static bool TryParse(string? typed, [NotNullWhen(true)] out string? code)
    {
        var characters = typed is { Length: <= MaxTyped }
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
