using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;

namespace Actors.TestKit;

/// <summary>A simulated browser subscription at a <see cref="PushServiceDouble"/>, with its private keys.</summary>
public sealed class PushDevice : IDisposable
{
    private const int SaltBytes = 16;
    private const int PublicKeyBytes = 65;
    private const int TagBytes = 16;
    private const int HeaderBytes = SaltBytes + sizeof(uint) + 1 + PublicKeyBytes;

    private readonly ECDiffieHellman _key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);

    internal PushDevice(Uri endpoint) => Endpoint = endpoint;

    /// <summary>The subscription's URL at the push service.</summary>
    public Uri Endpoint { get; }

    /// <summary>The authentication secret.</summary>
    public byte[] Auth { get; } = RandomNumberGenerator.GetBytes(16);

    /// <summary>The public key, as an uncompressed P-256 point.</summary>
    public byte[] P256dh
    {
        get
        {
            var point = _key.ExportParameters(includePrivateParameters: false).Q;
            return [4, .. point.X!, .. point.Y!];
        }
    }

    internal string PrivateKey => Base64Url.EncodeToString(_key.ExportParameters(includePrivateParameters: true).D!);

    /// <summary>Returns the same shape as the browser's <c>PushSubscription.toJSON</c>.</summary>
    public object ToJson(string? replaces = null) =>
        new
        {
            endpoint = Endpoint.AbsoluteUri,
            expirationTime = (double?)null,
            keys = new { p256dh = Base64Url.EncodeToString(P256dh), auth = Base64Url.EncodeToString(Auth) },
            replaces,
        };

    /// <summary>Decrypts a push message (RFC 8291). Throws if it was not encrypted for this subscription.</summary>
    public string Decrypt(ReadOnlySpan<byte> body)
    {
        var salt = body[..SaltBytes].ToArray();
        var sender = body.Slice(SaltBytes + sizeof(uint) + 1, PublicKeyBytes).ToArray();
        if (
            BinaryPrimitives.ReadUInt32BigEndian(body[SaltBytes..]) < body.Length - HeaderBytes
            || body[SaltBytes + sizeof(uint)] != PublicKeyBytes
        )
        {
            throw new InvalidDataException("The header does not describe a single record with a P-256 sender key.");
        }

        using var senderKey = ECDiffieHellman.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new ECPoint { X = sender[1..33], Y = sender[33..] },
            }
        );
        var secret = HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            _key.DeriveRawSecretAgreement(senderKey.PublicKey),
            32,
            Auth,
            [.. "WebPush: info\0"u8, .. P256dh, .. sender]
        );
        var key = HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            secret,
            16,
            salt,
            "Content-Encoding: aes128gcm\0"u8.ToArray()
        );
        var nonce = HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, 12, salt, "Content-Encoding: nonce\0"u8.ToArray());
        var record = new byte[body.Length - HeaderBytes - TagBytes];
        using var cipher = new AesGcm(key, TagBytes);
        cipher.Decrypt(nonce, body[HeaderBytes..^TagBytes], body[^TagBytes..], record);
        var end = record.AsSpan().LastIndexOfAnyExcept((byte)0);
        return end >= 0 && record[end] == 2
            ? Encoding.UTF8.GetString(record, 0, end)
            : throw new InvalidDataException("The record does not end with the last-record delimiter.");
    }

    /// <inheritdoc/>
    public void Dispose() => _key.Dispose();
}
