using System.Buffers.Binary;

namespace Actors.Notifications;

/// <summary>Encrypts the body of a push as one <c>aes128gcm</c> record (RFC 8291, sections 3.4 and 4).</summary>
internal static class PushEncryption
{
    private const int SaltBytes = 16;
    private const int KeyBytes = 16;
    private const int NonceBytes = 12;
    private const int TagBytes = 16;
    private const int RecordSize = 4_096;
    private const byte LastRecordDelimiter = 2;

    /// <summary>
    /// The salt, the record size, and the sender's public key after its length (RFC 8188, section 2.1).
    /// </summary>
    private const int HeaderBytes = SaltBytes + sizeof(int) + 1 + EcPoints.EncodedLength;

    /// <summary>Encrypts with a new key pair and a new salt, as the RFC requires for each message.</summary>
    /// <exception cref="CryptographicException">The device's key is not a point on the curve.</exception>
    public static byte[] Encrypt(PushMessage message)
    {
        using var sender = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        return Encrypt(message, sender, RandomNumberGenerator.GetBytes(SaltBytes));
    }

    internal static byte[] Encrypt(PushMessage message, ECDiffieHellman sender, byte[] salt)
    {
        var senderKey = EcPoints.Encode(sender.ExportParameters(includePrivateParameters: false).Q);
        using var device = new DeviceKey(message.P256dh);
        var sharedSecret = sender.DeriveRawSecretAgreement(device);
        byte[] keyInfo = [.. "WebPush: info\0"u8, .. message.P256dh, .. senderKey];
        var material = HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            sharedSecret,
            SHA256.HashSizeInBytes,
            message.Auth,
            keyInfo
        );
        var secret = HKDF.Extract(HashAlgorithmName.SHA256, material, salt);
        var key = HKDF.Expand(HashAlgorithmName.SHA256, secret, KeyBytes, [.. "Content-Encoding: aes128gcm\0"u8]);
        var nonce = HKDF.Expand(HashAlgorithmName.SHA256, secret, NonceBytes, [.. "Content-Encoding: nonce\0"u8]);

        byte[] record = [.. message.Payload.Span, LastRecordDelimiter];
        var body = new byte[HeaderBytes + record.Length + TagBytes];
        WriteHeader(body, salt, senderKey);
        using var cipher = new AesGcm(key, TagBytes);
        var ciphertext = body.AsSpan(HeaderBytes, record.Length);
        var tag = body.AsSpan(HeaderBytes + record.Length);
        cipher.Encrypt(nonce, record, ciphertext, tag);
        return body;
    }

    private static void WriteHeader(Span<byte> body, byte[] salt, byte[] senderKey)
    {
        const int KeyLengthOffset = SaltBytes + sizeof(int);
        salt.CopyTo(body);
        BinaryPrimitives.WriteInt32BigEndian(body[SaltBytes..], RecordSize);
        body[KeyLengthOffset] = EcPoints.EncodedLength;
        senderKey.CopyTo(body[(KeyLengthOffset + 1)..]);
    }

    /// <summary>A public key that the key agreement imports, and thereby validates.</summary>
    /// <remarks>Taking it from <see cref="ECDiffieHellman.PublicKey"/> would import and validate it twice.</remarks>
    private sealed class DeviceKey(byte[] point) : ECDiffieHellmanPublicKey
    {
        public override ECParameters ExportParameters() =>
            new() { Curve = ECCurve.NamedCurves.nistP256, Q = EcPoints.Decode(point) };
    }
}
